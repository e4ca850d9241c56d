#include "slack/domain/alert/after_answer.h"

#include <algorithm>
#include <optional>
#include <set>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/alert/model/present_config.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/render/phrases.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kRingingNamesMax = 5;

// Assesses alerts that are known only by their ids.
class PresentAlerts {
 public:
  explicit PresentAlerts(FeatureContext& context) : context_(context) {
    if (const AlertConfig* config = latest_config(context))
      moment_.emplace(context, *config, future_times_);
  }

  struct Found {
    AlertRecord record;
    Assessment now;
    const IncidentFacts& home;
  };

  // Returns nothing if this peer lacks the alert or the rules.
  [[nodiscard]] std::optional<Found> find(const PagedAlert& alert) const {
    const auto record = view_record(context_, record_key(alert.id));
    if (!moment_ || !record || !record->details) return std::nullopt;
    return Found{*record, moment_->assess(*record), moment_->incident(record->current().incident)};
  }

 private:
  FeatureContext& context_;
  FutureTimes future_times_;
  std::optional<Moment> moment_;
};

// Whom the alerts of an answer go on paging.
struct FurtherPaging {
  std::set<std::string> targets;
  bool is_over = true;  // Each policy of each alert is acknowledged.

  void add(const PresentAlerts::Found& alert) {
    is_over &=
        alert.now.attention == Attention::kNone || alert.now.attention == Attention::kAcknowledged;
    for (const PageNeed& need : alert.now.needs) {
      if (!need.hold) targets.insert(need.policy.empty() ? need.target : need.policy);
    }
    for (const KeptPage& kept : alert.now.kept) {
      const Page* page = alert.home.find_page(kept.id);
      if (page != nullptr && !kept.hold && kept.use == KeptPage::Use::kSteps)
        targets.insert(policy_or_target_of(*page));
    }
  }
};

FurtherPaging further_paging(FeatureContext& context, const std::vector<PageAlerts>& answered) {
  FurtherPaging further;
  if (crdt::injected(crdt::Bug::kReplyHidesOtherPolicies)) return further;
  const PresentAlerts present(context);
  for (const PageAlerts& alerts : answered) {
    for (const PagedAlert& alert : alerts.first) {
      const auto found = present.find(alert);
      if (!found) continue;
      further.add(*found);
      // An alert that the page only counts can have a policy that the named ones lack.
      if (alerts.count > alerts.first.size())
        further.is_over &= std::ranges::none_of(found->home.pages, is_ringing);
    }
  }
  return further;
}

// A page is stopped only a moment after its alerts have been answered or have ended.
bool still_needs(const PresentAlerts& present, const PagedAlert& alert, const Page& page) {
  const auto found = present.find(alert);
  return !found || std::ranges::any_of(found->now.kept, [&](const KeptPage& kept) {
    return kept.id == page.id && !kept.hold;
  });
}

}  // namespace

std::string confirmation_of(FeatureContext& context, const Answer& answer,
                            const std::vector<PageAlerts>& answered) {
  const EntryNames entries(context);
  if (answer.kind == Answer::Kind::kUnacknowledge)
    return "The answer is taken back, and paging begins again.";
  if (answer.kind == Answer::Kind::kEscalate || answer.kind == Answer::Kind::kReassign) {
    return "Paging " + (answer.target.empty() ? "the next step" : entries.target(answer.target)) +
           " now.";
  }
  const std::string length = duration_text(answer.duration);
  std::string text = "Acknowledged.";
  if (answer.kind == Answer::Kind::kSnooze)
    text = "Snoozed for " + length + ". It pages again then, unless it is resolved.";
  if (answer.kind == Answer::Kind::kCancel)
    text = "The page is canceled. An alert that still fires pages again in " + length + '.';
  const FurtherPaging further = further_paging(context, answered);
  if (!further.targets.empty()) return text + ' ' + paging_goes_on(entries, further.targets);
  return further.is_over && !answer.mutes() ? text + " Nobody else will be paged for this." : text;
}

std::string still_ringing_line(FeatureContext& context, const PageDirectory& directory,
                               const std::string& person, const PageTest& is_answered) {
  if (!PersonId(person).is_person()) return "";
  const PageFilter is_own = pages_of(context, person);
  const PresentAlerts present(context);
  std::vector<std::string> names;
  std::set<std::string> listed_ids;
  const auto add = [&](const std::string& id, std::string name) {
    if (listed_ids.insert(id).second) names.push_back(std::move(name));
  };
  bool has_unnamed = false;
  for (const Home& home : directory.homes(person)) {
    const auto facts = own_facts_of(context, home);
    if (!facts || facts->is_merged) continue;
    for (const Page& page : facts->pages) {
      if (names.size() > kRingingNamesMax) break;
      if (!is_ringing(page) || !is_own(home, page) || (is_answered && is_answered(page))) continue;
      if (!page.has_alerts) add(page.start.by, "the page from " + mention(page.start.by));
      for (const PagedAlert& alert : page.alerts.first) {
        if (still_needs(present, alert, page)) add(alert.id, alert.name);
      }
      has_unnamed |= page.alerts.count > page.alerts.first.size();
    }
  }
  if (has_unnamed || names.size() > kRingingNamesMax) {
    names.resize(std::min(names.size(), kRingingNamesMax));
    names.emplace_back("further alerts");
  }
  return names.empty() ? "" : "Still ringing for you: " + listed(names) + '.';
}

PageTest pages_with(const std::vector<AlertRecord>& records) {
  return [&records](const Page& page) {
    return std::ranges::any_of(records, [&](const AlertRecord& record) {
      return std::ranges::contains(record.pages, page.id, &PageEntry::page);
    });
  };
}

void add_still_ringing(AlertReply& reply, FeatureContext& context, const PageDirectory& directory,
                       const std::string& person, const PageTest& is_answered) {
  if (reply.is_refused) return;
  const std::string line = still_ringing_line(context, directory, person, is_answered);
  if (line.empty()) return;
  reply.text.append("\n").append(line);
  reply.offers.push_back(offer_to_acknowledge_all());
}

}  // namespace slack::alerts
