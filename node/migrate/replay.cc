#include "node/migrate/replay.h"

#include <algorithm>

#include "node/migrate/schedules.h"
#include "node/os/time_zone.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/model/routing.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/alerts/formats/sources.h"
#include "slack/runtime/feature/settings.h"

namespace node::migrate {
namespace {

using Handles = std::set<std::string>;

struct Replayed {
  Handles first;  // Each policy's first step that has someone.
  Handles all;
  bool takes_turns = false;
  bool rings = false;
  std::set<std::string> policies{};
};

std::vector<slack::Labels> labels_of(const RecentAlert& alert) {
  std::vector<slack::Labels> all;
  for (const auto& item :
       slack::alerts::Sources().read(alert.source, slack::json_text(alert.body)).items) {
    if (!item.group) all.push_back(alert_of(item.event, item.source).labels);
    const auto group = item.group.value_or(slack::alerts::Payload());
    for (const auto& one : group.alerts) all.push_back(one.labels);
  }
  return all;
}

class Replay {
 public:
  explicit Replay(Account& account) : account_(account) {
    for (std::size_t section = 0; section < kSectionNames.size(); ++section) {
      for (const auto& [name, entry] : account.entries(static_cast<Section>(section))) {
        if (!entry.value.is_null())
          preview_.values[std::string("incident/").append(kSectionNames.at(section)).append("/") +
                          name] = slack::json_text(entry.value);
      }
    }
    config_ = slack::alerts::alert_config_of(preview_);
  }

  // Returns the differences. Sets `is_lost` if it woke someone, and would not now.
  std::vector<std::string> compare(const RecentAlert& alert, bool& is_lost) {
    const std::vector<slack::Labels> labels = labels_of(alert);
    const std::string service = account_.name_of(Section::kServices, alert.service);
    if (labels.empty()) {
      is_lost |= service.empty();  // A service would page for it as an unreadable alert.
      return {"Muster cannot read its body, and needs a mapping"};
    }
    Replayed ours;
    for (std::size_t i = 0; !service.empty() && i < labels.size(); ++i)
      route(labels[i], service, alert.at, ours);
    std::vector<std::string> found;
    const auto differ = [&](const std::string& theirs, const std::string& own) {
      found.push_back(account_.product() + ' ' + theirs + "; Muster would " + own);
    };
    const auto listed = [](const Handles& names) {
      return names.empty() ? "nobody" : slack::comma_list(names);
    };
    const Handles theirs = handles_of(alert.notified.value_or(Handles()));
    const bool has_first = ours.takes_turns
                               ? std::ranges::find_first_of(ours.first, theirs) != ours.first.end()
                               : std::ranges::includes(theirs, ours.first);
    if (alert.notified && !(has_first && std::ranges::includes(ours.all, theirs))) {
      Handles later;
      std::ranges::set_difference(ours.all, ours.first, std::inserter(later, later.end()));
      differ("notified " + listed(theirs),
             "notify " + listed(ours.first) + (later.empty() ? "" : ", then " + listed(later)));
    }
    Handles policy{account_.name_of(Section::kPolicies, alert.policy.value_or(""))};
    policy.erase("");
    if (alert.policy && policy != ours.policies)
      differ("paged " + listed(policy), "page " + listed(ours.policies));
    if (alert.was_urgent && *alert.was_urgent != ours.rings && !ours.policies.empty())
      ours.rings ? differ("gave it low urgency", "ring")
                 : differ("gave it high urgency", "not ring");
    is_lost |= (!theirs.empty() || !policy.empty()) && alert.was_urgent != false &&
               (!ours.rings || (alert.notified && ours.all.empty()));
    return found;
  }

 private:
  Handles handles_of(const std::set<std::string>& ids) {
    Handles handles;
    for (const std::string& id : ids) handles.insert(rendered_person(account_, id));
    return handles;
  }

  void route(const slack::Labels& labels, const std::string& service, crdt::WallTime at,
             Replayed& out) {
    const slack::alerts::Routing routing = config_.route(labels, service, at);
    const slack::oncall::Service* owner = config_.service(routing.service);
    const bool is_held =
        owner != nullptr && owner->holds(true) && !owner->hours.value().is_open(utc_offset_of, at);
    out.rings |= routing.rings() && !is_held;
    for (const std::string& target : routing.policies) {
      out.policies.insert(target);
      slack::oncall::Policy policy = setup_.policy_for(target).value_or(slack::oncall::Policy());
      for (slack::oncall::PolicyStep& step : policy.steps)
        out.takes_turns |= std::exchange(step.takes_turns, false);
      bool is_first = true;
      for (const auto& [after, people] : setup_.forecast(policy, at)) {
        for (const std::string& id : people) {
          out.all.insert(setup_.people().entry_of(id));
          if (is_first) out.first.insert(setup_.people().entry_of(id));
        }
        is_first &= people.empty();
      }
    }
  }

  Account& account_;
  nlohmann::json no_file_;
  slack::AppSettings settings_;
  slack::PeerView empty_peer_{account_.since(), settings_, utc_offset_of,
                              [](const std::string&) { return crdt::Document(); },
                              [](std::string_view) { return std::vector<std::string>(); }};
  slack::ApplyPreview preview_{no_file_, {}, &empty_peer_};
  slack::oncall::OnCallSetup setup_{preview_};
  slack::alerts::AlertConfig config_;
};

}  // namespace

Verdict replay_alerts(Account& account) {
  if (account.recent_alerts.empty()) return {"No recent alerts were compared.\n", true};
  Replay replay(account);
  std::string text;
  std::size_t equal = 0;
  bool is_lost = false;
  for (const RecentAlert& alert : account.recent_alerts) {
    const std::vector<std::string> found = replay.compare(alert, is_lost);
    equal += found.empty() ? 1 : 0;
    if (!found.empty())
      text += "The alert " + slack::quote_typed(alert.title) + " of " +
              slack::timestamp_text(alert.at) + " differs:\n";
    for (const std::string& line : found) text += "  " + slack::escape_control(line) + '\n';
  }
  if (!text.empty())
    text = '\n' + text + "A past override or a later edit can also explain a difference.\n";
  return {text + std::to_string(equal) + " of " + std::to_string(account.recent_alerts.size()) +
              " recent alerts would go where they went in " + account.product() + ".\n",
          !is_lost};
}

}  // namespace node::migrate
