#include "slack/features/paging/notices/duty_news.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/colleagues.h"
#include "slack/domain/oncall/team_news.h"
#include "slack/domain/oncall/teams.h"
#include "slack/features/paging/send/notices.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::size_t kChangesNamedMax = 5;  // They usually fit into a push.

// Returns whether a colleague has the duty because they have accepted a request for cover.
bool find_other_party(OnCallSetup& setup, DutyChange& change) {
  const Duty& duty = change.duty;
  const auto schedule = duty.kind == Duty::Kind::kStep ? std::nullopt : setup.schedule(duty.entry);
  if (!schedule || change.kind == DutyChange::Kind::kUncovered) return false;
  const bool is_lost = change.kind == DutyChange::Kind::kLost;
  const Interval moment{duty.start, duty.start + std::chrono::seconds(1)};
  for (const Duty& one :
       is_lost ? duties_in_schedule(setup, duty.entry, *schedule, moment) : Duties()) {
    if (one.kind == duty.kind && change.other.empty()) change.other = one.person;
  }
  bool is_cover = false;
  for (const Override& one : schedule->overrides) {
    if (duty.start < one.start || one.end <= duty.start) continue;
    if (!is_lost && one.person == duty.person && one.by != duty.person) change.other = one.by;
    is_cover |= is_lost && one.replaces == duty.person && one.id.contains('-');
  }
  return is_cover;
}

std::string duty_with_times(OnCallSetup& setup, const Addressee& to, const Duty& duty) {
  std::string text = escape(duty_text(setup, duty));
  if (duty.start != crdt::WallTime()) text += " from " + to.time(duty.start);
  if (duty.end != crdt::WallTime()) text += " until " + to.time(duty.end);
  return text;
}

std::string change_lines(OnCallSetup& setup, const Addressee& to, const DutyNews& news) {
  std::string text;
  for (const auto& [kind, duty, other] : news.changes) {
    const std::string what = duty_with_times(setup, to, duty);
    if (kind == DutyChange::Kind::kUncovered) {
      text += "\n• " + capitalized(what) + '.';
    } else if (kind == DutyChange::Kind::kGained) {
      text += "\n• You are now " + what +
              (other.empty() ? "" : ", set by " + alerts::party_text(other)) + '.';
    } else {
      text += "\n• You are no longer " + what +
              (other.empty() ? "." : ". " + mention(other) + " has it.");
    }
  }
  const std::size_t rest = news.count - std::min<std::size_t>(news.count, news.changes.size());
  return rest == 0 ? text : text + "\n… and " + std::to_string(rest) + " more after that.";
}

// Those who could take the duties, and those who answer for the schedules and policies.
std::set<std::string> people_who_can_cover(OnCallSetup& setup, const DutyNews& news) {
  std::set<std::string> people;
  for (const DutyChange& change : news.changes) {
    const Duty& duty = change.duty;
    people.insert(duty.person);
    people.merge(people_answering_for(setup, {duty.family(), duty.entry}));
    if (duty.kind == Duty::Kind::kStep) continue;
    for (std::string& user :
         colleagues_in_rotation(setup.schedule(duty.entry).value_or(Schedule()), setup.peer()))
      people.insert(std::move(user));
  }
  std::erase_if(people, [&](const std::string& user) { return setup.is_away(user, news.at); });
  return people;
}

}  // namespace

std::set<std::string> people_answering_for(OnCallSetup& setup, const EntryId& entry) {
  return people_to_tell(setup, {.teams = {Teams(setup).owner_of(entry.family, entry.name)}});
}

std::optional<DutyNews> duty_news(OnCallSetup& setup, const std::string& user,
                                  std::vector<DutyChange> changes) {
  const auto order = [](const DutyChange& one) {
    return std::tie(one.duty.start, one.kind, one.duty.kind, one.duty.entry, one.duty.step);
  };
  std::ranges::stable_sort(changes, {}, order);
  const auto is_same = [&](const DutyChange& one, const DutyChange& other) {
    return order(one) == order(other);
  };
  changes.erase(std::unique(changes.begin(), changes.end(), is_same), changes.end());
  if (changes.empty() || crdt::injected(crdt::Bug::kDutyChangeUntold)) return std::nullopt;
  DutyNews news{.at = setup.peer().now, .count = changes.size()};
  changes.resize(std::min(changes.size(), kChangesNamedMax));
  for (DutyChange& change : changes) {
    change.duty.person = user;
    news.is_cover |= find_other_party(setup, change);
    if (change.duty.start <= news.at) change.duty.start = {};
  }
  news.changes = std::move(changes);
  return news;
}

void tell_duty_news(FeatureContext& context, Outboxes& outboxes, const std::string& user,
                    const DutyNews& news) {
  if (news.changes.empty() || news.at + kDutyNewsFor < context.cluster_time()) return;
  OnCallSetup setup(context);
  const auto occasion = [&](const std::string& reader) {
    return Occasion{news.at, crdt::request_id_of({"duties", news.id, reader})};
  };
  const auto& [kind, first, other] = news.changes.front();
  if (kind == DutyChange::Kind::kAway || kind == DutyChange::Kind::kBack) {
    const Addressee to(context, outboxes, user);
    const bool is_away = kind == DutyChange::Kind::kAway;
    return to.tell({"away", occasion(user),
                    is_away ? "You are marked as away" : "Your absence has been ended",
                    crdt::concat(mention(other),
                                 is_away ? " has marked you as away" : " has ended your absence",
                                 to.span(first.start, first.end),
                                 is_away ? ". You are paged then only if nobody else can be."
                                         : ". Pages reach you as usual."),
                    kDutyNewsFor});
  }
  if (kind != DutyChange::Kind::kUncovered) {
    const Addressee to(context, outboxes, user);
    return to.tell({news.is_cover ? "swap" : "override", occasion(user),
                    news.is_cover ? "You have cover" : "Your duties have changed",
                    (news.is_cover ? "A colleague covers for you:" : "Your duties have changed:") +
                        change_lines(setup, to, news),
                    kDutyNewsFor});
  }
  const bool is_step = first.kind == Duty::Kind::kStep;
  for (const std::string& reader : people_who_can_cover(setup, news)) {
    const Addressee to(context, outboxes, reader);
    std::string advice =
        crdt::concat(reader == user ? "You" : "They", " are paged only if nobody else can be. ");
    if (is_step) {
      advice += "Add someone else to that step.";
    } else if (to.is_in_slack() && reader != user) {
      advice += "To cover for them, reply `oncall accept " + first.entry + "`.";
    } else {
      advice += "Someone can take it over in the console.";
    }
    to.tell({"uncovered", occasion(reader), "A duty has no cover",
             crdt::concat("⚠️ ", reader == user ? "You are" : mention(user) + " is",
                          " away, and nobody has taken these duties:",
                          change_lines(setup, to, news), "\n", advice),
             kDutyNewsFor, is_step ? "/on-call/policies" : "/on-call?schedule=" + first.entry});
  }
}

}  // namespace slack::paging
