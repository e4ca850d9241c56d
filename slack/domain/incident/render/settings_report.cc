#include "slack/domain/incident/render/settings_report.h"

#include "slack/base/text/ascii.h"
#include "slack/domain/incident/render/phrases.h"

namespace slack::incident {
namespace {

std::string permission_phrase(const Permission& permission) {
  constexpr std::size_t kUsersNamedMax = 20;
  if (permission.allowed.contains("anyone")) return "anyone";
  std::vector<std::string> names;
  if (permission.allowed.contains("lead")) names.emplace_back("the lead");
  for (const std::string& user : permission.allowed) {
    if (user != "lead" && names.size() < kUsersNamedMax) names.push_back(mention(user));
  }
  if (permission.allowed.size() > names.size()) names.emplace_back("others");
  return listed(names);
}

std::string delay_phrase(std::chrono::minutes delay) {
  return delay.count() == 0 ? "off" : duration_text(delay);
}

std::string emoji_phrase(const std::string& name) {
  return name.empty() ? "off" : ':' + name + ':';
}

}  // namespace

void write_playbooks(ReplyBuilder& out, std::span<const Playbook> playbooks,
                     const Settings& settings) {
  if (playbooks.empty()) return out.last_line("Your Muster operator has not set up any playbooks.");
  out.line("*Playbooks*");
  std::vector<Offer> offers;
  for (const Playbook& playbook : playbooks) {
    std::vector<std::string> labels;
    for (const Severity& level : settings.severities) {
      if (playbook.severities.contains(level.name) ||
          playbook.severities.contains(to_lower(level.label))) {
        labels.push_back(value_phrase({FieldKind::kSeverity}, level.name, settings));
      }
    }
    const bool unknown = labels.size() < playbook.severities.size();
    std::set<std::string> conditions = playbook.conditions();
    std::string when = labels.empty() ? "" : ", added automatically for " + listed(labels);
    if (playbook.match)
      when = conditions.empty()
                 ? ", runs for every incident"
                 : ", selected by " + escaped(listed({conditions.begin(), conditions.end()}), 300);
    out.line("• " + playbook.name + ": " + count_of(playbook.tasks.size(), "task") + when +
             (unknown ? " ⚠️ It names a severity that does not exist." : ""));
    offers.push_back(offer_command("Run " + playbook.name, to_text(RunPlaybook{playbook.name})));
  }
  out.offer(offers);
}

void write_settings(ReplyBuilder& out, const Settings& settings, const std::string& installation) {
  std::vector<std::string> statuses;
  for (const Status& status : settings.statuses.all()) {
    statuses.push_back(status.emoji + " !" + status.name + (status.finished ? " (finished)" : ""));
  }
  std::vector<std::string> severities;
  for (const Severity& severity : settings.severities) {
    severities.push_back(value_phrase({FieldKind::kSeverity}, severity.name, settings));
  }
  const std::string announcements = settings.announcements_of(installation);
  const ReminderDelays& reminders = settings.reminders;
  const Reactions& reactions = settings.reactions;
  out.line("*Settings*");
  out.line("Statuses: " + listed(statuses));
  out.line("Severities: " + listed(severities));
  out.line("Announcements: " + (announcements.empty() ? "off" : channel_mention(announcements)));
  out.line("Reminders: no lead " + delay_phrase(reminders.no_lead) + " · overdue update " +
           delay_phrase(reminders.overdue_update) + " · stale task " +
           delay_phrase(reminders.stale_task));
  out.line("Reactions: add a task " + emoji_phrase(reactions.add_task) + " · add to the timeline " +
           emoji_phrase(reactions.timeline) + " · take " + emoji_phrase(reactions.take) +
           " · finish " + emoji_phrase(reactions.done));
  out.line("May declare: " + permission_phrase(settings.declare));
  out.line("May resolve and reopen: " + permission_phrase(settings.resolve));
  out.footer("Your Muster operator can change these settings.");
}

void write_health(ReplyBuilder& out, const ClusterView& cluster, bool calls_slack) {
  out.line(std::string(cluster.partitioned() ? "⚠️" : "✅") +
           " The peer that answered you reaches " + std::to_string(cluster.reachable) + " of " +
           count_of(cluster.peers, "peer") + ", including itself.");
  if (!calls_slack) out.line("⚠️ It has no bot token, so it cannot post messages or open forms.");
}

}  // namespace slack::incident
