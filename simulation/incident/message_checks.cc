#include "simulation/incident/message_checks.h"

#include <algorithm>
#include <array>

#include "crdt/document/path.h"
#include "simulation/check/boards.h"
#include "simulation/core/node_clock.h"
#include "simulation/incident/notice_tally.h"
#include "simulation/plan/incidents.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/messages.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/domain/incident/vocabulary/severity.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/field_write.h"
#include "slack/workspace/chat/notify/notice_phrases.h"

namespace simulation {
namespace {

constexpr std::array kNoticeKindNames{"channel notices", "assignment DMs", "replacement DMs",
                                      "conflict DMs", "section DMs"};
constexpr std::array kNoticeKindPoints{
    CoveragePoint::kChannelNoticeSeen, CoveragePoint::kAssigneeNotified,
    CoveragePoint::kReplacementReported, CoveragePoint::kConflictReported,
    CoveragePoint::kSectionConflictReported};

class MessageChecker {
 public:
  MessageChecker(const IncidentEvidence& evidence, Coverage& coverage)
      : evidence_(evidence), coverage_(coverage) {}

  std::optional<Failure> run() {
    check_duplicates();
    for (Series series : evidence_.series()) {
      std::erase_if(series, [](const StoredIncident* stored) {
        return stored->channel.empty() || stored->state().merged_into;
      });
      const auto is_split = [&](const StoredIncident* stored) { return may_be_split(*stored); };
      if (series.empty()) continue;
      if (std::ranges::any_of(series, is_split)) {
        excuse_summaries(series);
        excuse_notices(series);
        for (const StoredIncident* stored : series) {
          if (stored->state().open()) coverage_.excused(Check::kRemindersAreDelivered);
        }
        continue;
      }
      check_summaries(series);
      const auto is_whole = [&](const StoredIncident* stored) {
        return evidence_.is_whole(*stored);
      };
      if (std::ranges::all_of(series, is_whole) && !has_lost_successor(series)) {
        check_notices(series);
      } else {
        excuse_notices(series);
      }
      for (const StoredIncident* stored : series) {
        const auto incident = stored->state();
        if (!incident.open()) continue;
        // A generated snooze ends before the audit, but a person's may last for days.
        const bool snoozed = evidence_.handwritten && incident.snoozed_until > kRunBegins;
        if (is_whole(stored) && !snoozed) {
          check_reminders(*stored, incident);
        } else {
          coverage_.excused(Check::kRemindersAreDelivered);
        }
      }
    }
    return verdict_.failure();
  }

 private:
  void fail(Check check, std::string detail) { verdict_.fail({check, std::move(detail)}); }

  void count_cases(Check check, bool excused, std::uint64_t cases = 1) {
    excused ? coverage_.excused(check, cases) : coverage_.ran(check, cases);
  }

  void excuse_summaries(const Series& series) {
    if (evidence_.private_channels.contains(series.front()->channel)) {
      return coverage_.excused(Check::kPrivateIncidentHasNoSummary);
    }
    coverage_.excused(Check::kPublicIncidentHasOneSummary);
    coverage_.excused(Check::kSummaryIsCurrent, series.size());
  }

  void excuse_notices(const Series& series) {
    for (const auto& [key, count] : tally_notices(evidence_, series)) {
      coverage_.excused(Check::kNoticesAreDelivered, count.least);
      if (key.kind != NoticeKind::kConflict) coverage_.excused(Check::kNoExtraNotices, count.seen);
    }
  }

  // Whether the only copy of a later incident was destroyed. Its messages remain in Slack.
  [[nodiscard]] bool has_lost_successor(const Series& series) const {
    const auto last = series.back()->id();
    return evidence_.lost_documents.contains(last.numbered(last.number() + 1).incident_key());
  }

  // After a loss, a created channel can show the messages of an incident that it is not linked to.
  [[nodiscard]] bool may_be_split(const StoredIncident& stored) const {
    const auto is_lost = [&](const std::string& key) {
      return evidence_.lost_documents.contains(key);
    };
    const auto has_lost_data = [&](const StoredIncident& other) {
      return other.key != stored.key && is_lost(other.key) &&
             (other.channel == stored.channel || other.channel.empty());
    };
    return stored.channel.starts_with("CNEW") &&
           (is_lost(slack::documents::kChannelLink.key(stored.channel)) ||
            std::ranges::any_of(evidence_.incidents, has_lost_data));
  }

  [[nodiscard]] bool is_shown(const NoticePost& post) const {
    const auto messages = evidence_.messages.find(post.to);
    return messages != evidence_.messages.end() &&
           std::ranges::any_of(messages->second, [&](const slack::fake::ChannelMessage& message) {
             return post_id(message.metadata) == post.id;
           });
  }

  [[nodiscard]] bool was_search_refused(const std::string& to, Time from = {},
                                        Time until = Time::max()) const {
    return evidence_.was_refused("conversations.history", to, from, until) ||
           evidence_.was_refused("conversations.open", to, from, until);
  }

  void check_duplicates() {
    std::map<std::pair<std::string, std::uint64_t>, std::vector<const NoticePost*>> carriers;
    for (const NoticePost& post : evidence_.posts) {
      if (!is_shown(post)) continue;
      if (post.notices.empty()) duplicated_.insert(post.to);  // It cannot be compared.
      std::set<const NoticePost*> originals;
      for (const std::uint64_t notice : post.notices) {
        auto& earlier = carriers[{post.document, notice}];
        originals.insert(earlier.begin(), earlier.end());
        earlier.push_back(&post);
      }
      // The addresses are in one vector, so the order is deterministic.
      for (const NoticePost* original : originals) check_duplicate(*original, post);
      if (originals.empty()) count_cases(Check::kNoticeIsPostedOnce, post.notices.empty());
    }
  }

  void check_duplicate(const NoticePost& first, const NoticePost& second) {
    duplicated_.insert(second.to);
    if (!second.known.covers(first.intent) && !(first.fault_free && second.fault_free)) {
      coverage_.excused(Check::kNoticeIsPostedOnce);
      const bool reminder = second.id.starts_with("reminder-");
      return coverage_.reach(reminder ? CoveragePoint::kReminderFromTwoOwners
                                      : CoveragePoint::kNoticeFromTwoOwners);
    }
    if (was_search_refused(second.to, first.sent, second.sent)) {
      coverage_.excused(Check::kNoticeIsPostedOnce);
      return coverage_.reach(CoveragePoint::kRepostedWithoutSearch);
    }
    coverage_.ran(Check::kNoticeIsPostedOnce);
    fail(Check::kNoticeIsPostedOnce, first.id + " at " + to_text(first.sent) + " and " + second.id +
                                         " at " + to_text(second.sent) + " to " + second.to);
  }

  [[nodiscard]] bool is_abridged(const std::string& to, std::string_view kind) const {
    return std::ranges::any_of(lines_shown(evidence_, to, kind), [](const ShownLine& line) {
      return line.text.starts_with(slack::chat::kLinesOmittedPhrase);
    });
  }

  static bool has_page(const StoredIncident* stored) {
    return std::ranges::any_of(stored->handlings, [](const slack::incident::Activity& activity) {
      return std::ranges::contains(activity.events, slack::incident::EventType::kPageStarted,
                                   &slack::incident::Event::type);
    });
  }

  void check_notices(const Series& series) {
    // The tally does not predict a page's notices in the channel.
    const bool paged = evidence_.handwritten && std::ranges::any_of(series, has_page);
    for (const auto& [key, count] : tally_notices(evidence_, series)) {
      const auto kind = static_cast<std::size_t>(key.kind);
      coverage_.add(kNoticeKindPoints.at(kind), count.seen);
      const std::string detail = key.to + " has " + std::to_string(count.seen) + ' ' +
                                 kNoticeKindNames.at(kind) + " about " + key.channel + ' ' +
                                 key.actor + " instead of ";
      const bool may_exceed =
          duplicated_.contains(key.to) || (paged && key.kind == NoticeKind::kChange);
      if (key.kind != NoticeKind::kConflict) {  // These have no upper bound.
        count_cases(Check::kNoExtraNotices, count.seen > count.most && may_exceed, count.seen);
      }
      if (count.seen > count.most && !may_exceed) {
        fail(Check::kNoExtraNotices, detail + std::to_string(count.most));
      }
      coverage_.ran(Check::kNoticesAreDelivered, std::min(count.seen, count.least));
      if (count.seen >= count.least) continue;
      if (is_abridged(key.to, "notice-")) {
        coverage_.excused(Check::kNoticesAreDelivered, count.least - count.seen);
        continue;
      }
      if (key.kind != NoticeKind::kChange && evidence_.was_refused("chat.postMessage", key.to)) {
        coverage_.reach(CoveragePoint::kDirectMessageRefused);
        coverage_.excused(Check::kNoticesAreDelivered, count.least - count.seen);
        continue;
      }
      fail(Check::kNoticesAreDelivered, detail + std::to_string(count.least));
    }
  }

  // A peer that finds another's reminder in the channel records a delivery without posting.
  static bool has_yielded_reminder(const StoredIncident& stored) {
    return std::ranges::any_of(stored.notices.leaves(), [](const crdt::Leaf& leaf) {
      return leaf.path.starts_with("sent/") && !has_text(leaf.path, "-");
    });
  }

  // Whether the task's reminder was posted without an edit that arrived late, and stays valid.
  [[nodiscard]] bool was_reminded_before_edit(const StoredIncident& stored,
                                              const slack::incident::Task& task) const {
    const crdt::Leaf* edit = task.text.shown;
    if (edit == nullptr || edit->timestamp == crdt::kCreationTimestamp) return false;
    std::chrono::seconds others = task.header.created;
    crdt::for_each_below(stored.document, "t/" + std::string(task.id),
                         [&](const auto&, auto leaves, auto) {
                           for (const crdt::Leaf& leaf : leaves) {
                             if (leaf.origin.request == edit->origin.request) continue;
                             others = std::max(others, slack::second_of(leaf.timestamp));
                           }
                         });
    return slack::second_of(edit->timestamp) <= others &&
           std::ranges::any_of(evidence_.posts, [&](const NoticePost& post) {
             return post.id.starts_with("reminder-") && post.to == stored.channel &&
                    kRunBegins + post.sent >= crdt::WallTime(others) &&
                    !post.incident_known.covers(edit->dot) && is_shown(post);
           });
  }

  void check_reminders(const StoredIncident& stored, const slack::incident::Incident& incident) {
    const std::vector<ShownLine> lines = lines_shown(evidence_, stored.channel, "reminder-");
    const auto expect = [&](const std::string& text, crdt::WallTime since) {
      const bool found = std::ranges::any_of(lines, [&](const ShownLine& line) {
        return has_text(line.text, text) && slack::incident::time_of_ts(line.ts) >= since;
      });
      const bool abridged = !found && is_abridged(stored.channel, "reminder-");
      count_cases(Check::kRemindersAreDelivered,
                  abridged || (!found && has_yielded_reminder(stored)));
      if (found) return coverage_.reach(CoveragePoint::kReminderSeen);
      if (abridged) return;
      if (has_yielded_reminder(stored)) return coverage_.reach(CoveragePoint::kReminderYielded);
      fail(Check::kRemindersAreDelivered, '"' + text + "\" in " + stored.channel);
    };
    if (incident.lead.value().empty())
      expect(slack::chat::kNoLeadReminderPhrase, incident.lead.time());
    expect(slack::chat::kUpdateReminderPhrase, incident.update.time());
    const slack::incident::TaskList list = slack::incident::read_tasks(stored.document);
    for (const slack::incident::Task& task : list.tasks) {
      if (!task.open(slack::incident::StatusSet::standard())) continue;
      const bool any_text = task.text.in_conflict() || was_reminded_before_edit(stored, task);
      expect(any_text ? slack::chat::kTaskReminderPhrase : "* " + task.markup(), task.last_changed);
    }
  }

  static bool is_current_summary(const std::string& blocks,
                                 const slack::incident::Incident& incident) {
    const std::string lead(incident.lead.value());
    const std::string severity(incident.severity.value());
    const std::string label = slack::incident::Settings::standard().severity_label(severity);
    return has_text(blocks, incident.title.value().empty() ? slack::incident::kUntitledPhrase
                                                           : incident.title.value()) &&
           has_text(blocks, lead.empty() ? slack::incident::kNoLeadPhrase
                                         : slack::incident::kLeadPhrase + ("<@" + lead) + '>') &&
           (severity.empty() ? !has_text(blocks, slack::incident::kSeverityLabelPrefix)
                             : has_text(blocks, label)) &&
           has_text(slack::to_lower(blocks), incident.phase_name()) &&
           has_text(blocks, incident.update.value());
  }

  void check_summaries(const Series& series) {
    const std::string announcements(kAnnouncementsChannel);
    const std::string& channel = series.front()->channel;
    std::vector<std::string> summaries;
    for (const slack::fake::ChannelMessage& message : evidence_.messages.at(announcements)) {
      if (has_text(message.blocks, "<#" + channel + '>')) summaries.push_back(message.blocks);
    }
    Series declared = series;
    std::erase_if(declared, [](const StoredIncident* one) { return !one->state().declared; });
    const std::string count = channel + " has " + std::to_string(summaries.size()) + " for " +
                              std::to_string(declared.size());
    if (evidence_.private_channels.contains(channel)) {
      if (!summaries.empty()) fail(Check::kPrivateIncidentHasNoSummary, count);
      if (!declared.empty()) coverage_.reach(CoveragePoint::kPrivateIncidentChecked);
      coverage_.ran(Check::kPrivateIncidentHasNoSummary, declared.size());
      return;
    }
    const auto lost_notices = [&](const StoredIncident* stored) {
      return evidence_.lost_documents.contains(notice_key_of(stored->key));
    };
    // The cluster cannot delete a summary of which it has no record.
    const bool orphans = std::ranges::any_of(series, lost_notices) || has_lost_successor(series) ||
                         was_search_refused(announcements);
    count_cases(Check::kPublicIncidentHasOneSummary, summaries.size() > declared.size() && orphans,
                declared.size());
    if (summaries.size() > declared.size() && orphans) {
      coverage_.reach(CoveragePoint::kSummaryOrphaned);
    } else if (summaries.size() != declared.size()) {
      return fail(Check::kPublicIncidentHasOneSummary, count);
    }
    for (const StoredIncident* stored : declared) {
      const auto is_current = [incident = stored->state()](const auto& blocks) {
        return is_current_summary(blocks, incident);
      };
      const bool current = std::ranges::any_of(summaries, is_current);
      count_cases(Check::kSummaryIsCurrent, !current && lost_notices(stored));
      if (current) {
        coverage_.reach(CoveragePoint::kSummaryChecked);
      } else if (lost_notices(stored)) {  // No peer can know what Slack shows.
        coverage_.reach(CoveragePoint::kSummaryOrphaned);
      } else {
        fail(Check::kSummaryIsCurrent, stored->key + " has " + summaries.front());
      }
    }
  }

  const IncidentEvidence& evidence_;
  Coverage& coverage_;
  Verdict verdict_;
  std::set<std::string> duplicated_;  // The channels and users that got an excused duplicate.
};

}  // namespace

std::optional<Failure> check_incident_messages(const IncidentEvidence& evidence,
                                               Coverage& coverage) {
  return MessageChecker(evidence, coverage).run();
}

}  // namespace simulation
