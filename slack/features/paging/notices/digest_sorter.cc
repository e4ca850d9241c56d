#include "slack/features/paging/notices/digest_sorter.h"

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::size_t kDigestEntriesMax = 100;  // Of one part. Each costs a receipt.
constexpr std::chrono::days kUnattendedRetoldEvery{1};

// An alert without an incident belongs to no workspace.
std::string announcements_for_alerts(const Settings& settings, const AppSettings& app) {
  if (!serves_one_workspace(app)) return settings.announcements_of("");
  if (!app.workspaces.empty()) return settings.announcements_of(*app.workspaces.begin());
  return settings.announcements.size() == 1 ? settings.announcements.begin()->second : "";
}

bool has_paged_room(const alerts::AlertRecord& record, const std::string& room) {
  return std::ranges::any_of(record.pages, [&](const alerts::PageEntry& entry) {
    return entry.live && record.is_this_firing(entry.version) &&
           std::ranges::contains(entry.live->people, room);
  });
}

class DigestSorter {
 public:
  DigestSorter(FeatureContext& context, const alerts::AlertConfig& config, const Home& home,
               const std::vector<AssessedAlert>& firing)
      : context_(context),
        config_(config),
        home_(home),
        now_(context.cluster_time()),
        channel_(announcements_for_alerts(config.settings, context.settings())),
        firing_(firing) {}

  void add(const AssessedAlert& one, const UnattendedSince& unattended) {
    for (const alerts::Reminder& reminder : one.assessment.reminders) {
      // The receipt of an older one may have expired.
      if (now_ < reminder.at + kMessageLifetime)
        found_[{Kind::kReminder, reminder.person}].push_back({one.alert, reminder.at, &reminder});
    }
    if (is_stale_alert(one)) {
      for (const std::string& owner : one.assessment.owners)
        found_[{Kind::kStaleList, owner}].push_back({one.alert, one.alert->record.reported()});
    }
    const auto since = unattended.find(one.alert->record.key);
    if (since != unattended.end()) add_unattended(one, since->second);
  }

  [[nodiscard]] std::map<DigestTopic, DigestPart> finish() {
    if (found_.empty()) return {};
    const bool is_public = is_public_home(context_, home_);
    std::map<DigestTopic, DigestPart> parts;
    for (auto& [topic, candidates] : found_) {
      std::ranges::stable_sort(candidates, std::greater(), [](const Candidate& one) {
        return std::pair(one.unattended_since, one.at);
      });
      DigestPart& part = parts[topic];
      std::set<std::string> pages;
      for (const Candidate& one : candidates) {
        // A reminder's link needs each page, however many alerts they have.
        const bool adds_page = one.reminder != nullptr && pages.insert(one.reminder->page).second;
        if (adds_page || part.entries.size() < kDigestEntriesMax)
          part.entries.push_back(entry_of(one, is_public));
      }
      part.omitted = candidates.size() - part.entries.size();
      if (topic.kind != Kind::kReminder) continue;
      const std::set<std::string> shared = pages_beyond(topic.to);
      for (DigestEntry& entry : part.entries) {
        if (shared.contains(entry.page.page)) entry.page = {};
      }
    }
    return parts;
  }

 private:
  using Kind = DigestTopic::Kind;

  struct Candidate {
    WatchedAlert* alert = nullptr;
    crdt::WallTime at;
    const alerts::Reminder* reminder = nullptr;
    crdt::WallTime unattended_since{};  // An earlier storm must not crowd the alert out.
  };

  void add_unattended(const AssessedAlert& one, crdt::WallTime since) {
    const alerts::Routing& routing = one.alert->route(config_);
    if (!routing.is_urgent || crdt::injected(crdt::Bug::kUnattendedIsQuiet)) return;
    const alerts::AlertRecord& record = one.alert->record;
    // The alerts that this one is about are announced themselves.
    if (is_self_alert(routing) &&
        label_value(record.details.value().alert.labels, "finding") == "nobody-to-page")
      return;
    crdt::WallTime began = std::max(record.current().first_report(), record.pattern().failed_anew);
    if (const alerts::Closure* closure = record.overruled_closure())
      began = std::max(began, closure->version.reported);
    const Candidate candidate{
        one.alert, began + (now_ - began) / kUnattendedRetoldEvery * kUnattendedRetoldEvery,
        nullptr, since};
    if (home_.is_service() && !channel_.empty())
      found_[{Kind::kAnnouncement, channel_}].push_back(candidate);
    const Service* service = config_.service(routing.service);
    // A page that is about to start may tell the rooms.
    if (service == nullptr || !one.assessment.needs.empty()) return;
    for (const std::string& room : service->rooms) {
      if (!has_paged_room(one.alert->record, room))
        found_[{Kind::kUnattendedInRoom, room}].push_back(candidate);
    }
  }

  // Returns the pages with an alert of which the person is not reminded. A link would acknowledge
  // that one too.
  [[nodiscard]] std::set<std::string> pages_beyond(const std::string& person) const {
    std::set<std::string> pages;
    for (const auto& [alert, assessment] : firing_) {
      if (std::ranges::contains(assessment.reminders, person, &alerts::Reminder::person)) continue;
      for (const alerts::PageEntry& entry : alert->record.pages) {
        if (alert->record.is_this_firing(entry.version)) pages.insert(entry.page);
      }
    }
    return pages;
  }

  [[nodiscard]] DigestEntry entry_of(const Candidate& one, bool is_public) const {
    const alerts::AlertRecord& record = one.alert->record;
    DigestEntry entry{"A private alert",
                      {one.at, crdt::request_id_of({record.key, pack(one.at)})},
                      record.reported()};
    if (is_public && !record.is_hidden()) {
      const std::string& service = one.alert->route(config_).service;
      entry.name = one.alert->caption.name + (service.empty() ? "" : " (" + escape(service) + ')');
    }
    if (one.reminder != nullptr) {
      entry.time = one.reminder->ends_at;
      entry.source = one.reminder->source;
      if (one.reminder->holder != one.reminder->person) entry.absent_holder = one.reminder->holder;
      entry.page = {Home::from_name(one.reminder->incident).value_or(home_), one.reminder->page};
    }
    return entry;
  }

  FeatureContext& context_;
  const alerts::AlertConfig& config_;
  const Home& home_;
  crdt::WallTime now_;
  std::string channel_;  // For announcements. Empty if there is none.
  const std::vector<AssessedAlert>& firing_;
  std::map<DigestTopic, std::vector<Candidate>> found_;
};

}  // namespace

UnattendedSince unattended_among(const std::vector<AssessedAlert>& firing,
                                 const UnattendedSince& before, crdt::WallTime now) {
  UnattendedSince found;
  for (const auto& [alert, assessment] : firing) {
    if (assessment.attention != alerts::Attention::kUnattended) continue;
    const auto known = before.find(alert->record.key);
    found.emplace(alert->record.key, known == before.end() ? now : known->second);
  }
  return found;
}

std::map<DigestTopic, DigestPart> sort_into_digests(FeatureContext& context,
                                                    const alerts::AlertConfig& config,
                                                    const Home& home,
                                                    const std::vector<AssessedAlert>& firing,
                                                    const UnattendedSince& unattended) {
  DigestSorter sorter(context, config, home, firing);
  for (const AssessedAlert& one : firing) sorter.add(one, unattended);
  return sorter.finish();
}

}  // namespace slack::paging
