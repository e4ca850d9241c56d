#include "simulation/long_run/actors/answers.h"

#include <algorithm>
#include <map>

#include "crdt/base/duration.h"
#include "simulation/long_run/site/alert_list.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

using slack::string_at;

constexpr const char* kSnoozeOfLink = "snooze 30m";

bool says(const std::string& text, const char* words) { return text.contains(words); }

std::string verb_of(const Event& event) { return event.with.substr(0, event.with.find(' ')); }

// Returns what lies between two marks, or "".
std::string between(const std::string& text, const std::string& start, const std::string& end) {
  const std::size_t at = text.find(start);
  if (at == std::string::npos) return "";
  return text.substr(at + start.size(), text.find(end, at + start.size()) - at - start.size());
}

std::string reply_in(const Reply& reply) {
  const nlohmann::json body = reply.body();
  for (const char* key : {"reply", "error", "text"}) {
    if (std::string text = string_at(body, key); !text.empty()) return text;
  }
  return reply.status == 0 ? "" : "(nothing)";
}

}  // namespace

std::string Answers::say(const Event& event) {
  using Way = std::pair<Effect (Answers::*)(const Event&), const char*>;
  static const std::map<std::string, Way> kWays{
      {"alert", {&Answers::command_alert, "to the alert"}},
      {"incident", {&Answers::command_incident, "in the incident of"}},
      {"link", {&Answers::press_link, "by the link about"}},
      {"own", {&Answers::command_own_pages, "to their own pages, meaning"}},
      {"slack", {&Answers::command_own_pages, "in Slack, meaning"}},
      {"text", {&Answers::reply_to_text, "by text, meaning"}}};
  if (!peer_.is_running() || !ledger_.staff.responders.contains(event.who)) return "";
  const auto& [give, phrase] = kWays.at(event.via);
  const Effect effect = (this->*give)(event);
  if (effect.reply.empty()) return "";
  record(event, effect);
  return event.who + " says `" + event.with + "` " + phrase + ' ' + event.what +
         ". Muster: " + effect.reply;
}

std::vector<Answers::Target> Answers::told_to(const std::string& person) const {
  std::vector<Target> targets;
  for (const auto& [problem, alert] : ledger_.known.alerts) {
    const auto told = alert.told.find(person);
    if (told != alert.told.end() && told->second.version.series == alert.version.series)
      targets.push_back({problem, told->second.version});
  }
  return targets;
}

std::vector<Answers::Target> Answers::covered_by(const std::string& reply,
                                                 const std::string& person) const {
  const bool is_vague = counts_others(reply) || says(reply, "A private alert");
  std::vector<Target> targets = is_vague ? told_to(person) : std::vector<Target>();
  for (const auto& [problem, alert] : ledger_.known.alerts) {
    if (is_vague && alert.hearers.failed.contains(person) &&
        !std::ranges::contains(targets, problem, &Target::problem))
      targets.push_back({problem, alert.version});
  }
  const std::vector<std::string> named = ledger_.problems_in(reply);
  // Muster's own alerts name the heartbeats that lack a service.
  const bool is_clear =
      named.size() == 1 && !says(reply, "The heartbeat ") && !says(reply, "These heartbeats ");
  for (const std::string& problem : named) {
    const AlertFacts& alert = ledger_.known.alerts.at(problem);
    const auto told = alert.told.find(person);
    const bool is_sure = is_clear && told != alert.told.end() && told->second.is_alone &&
                         told->second.version.firing == alert.version.firing;
    targets.push_back({problem, is_sure ? told->second.version : alert.version, is_sure});
  }
  return targets;
}

Answers::Effect Answers::press_link(const Event& event) {
  const AlertFacts& alert = ledger_.known.alerts.at(event.what);
  const auto found = alert.told.find(event.who);
  const bool has_button =
      event.with == "ack" || event.with == kSnoozeOfLink || event.with == "escalate";
  if (found == alert.told.end() || found->second.link.empty() || !has_button) return {};
  const Told& told = found->second;
  const Reply reply =
      peer_.call("POST", told.link + (event.with == "ack" ? "" : "&do=" + verb_of(event)), {}, "");
  // A page that its reader may not see has the reply as its heading.
  Effect effect{says(reply.text, "<output>") ? between(reply.text, "<output>", "</output>")
                                             : between(reply.text, "<h1>", "</h1>")};
  if (!reply.is_ok()) return effect;
  const bool is_confirmed = says(effect.reply, "Acknowledged. ") || says(effect.reply, "Snoozed") ||
                            says(effect.reply, "Paging ");
  // The link covers all alerts of its message. Its page shows those that a text has no room for.
  const std::vector<std::string> shown = ledger_.problems_in(reply.text);
  for (const auto& [problem, other] : ledger_.known.alerts) {
    const auto sent = other.told.find(event.who);
    if (sent != other.told.end() && std::ranges::contains(sent->second.links, told.link)) {
      const bool is_sure = is_confirmed && sent->second.link == told.link && sent->second.is_alone;
      effect.targets.push_back({problem, sent->second.version, is_sure});
    } else if (std::ranges::contains(shown, problem)) {
      effect.targets.push_back({problem, other.version});
    }
  }
  return effect;
}

Answers::Effect Answers::reply_to_text(const Event& event) {
  const std::vector<Contact>& contacts = ledger_.staff.responders.at(event.who).contacts;
  const auto number = std::ranges::find(contacts, "sms", &Contact::provider);
  if (number == contacts.end() || event.with != "ack") return {};
  const std::string reply =
      between(peer_.reply_by_text(number->address, "ok").text, "<Message>", "</Message>");
  if (!reply.starts_with("Acknowledged")) return {reply.empty() ? "(nothing)" : reply};
  return {reply, told_to(event.who)};
}

Answers::Effect Answers::command_own_pages(const Event& event) {
  const std::string& id = ledger_.staff.responders.at(event.who).id;
  if (event.via == "slack" && (!ledger_.story.has_slack || id.starts_with("P-"))) return {};
  const Reply reply = event.via == "slack" ? peer_.command(id, event.with)
                                           : console_.post(event.who, "/people/" + id + "/commands",
                                                           {{"text", event.with}});
  const std::string covers = between(reply.text, "This covers ", "\\n");
  return {reply_in(reply), covered_by(covers, event.who)};
}

Answers::Effect Answers::command_alert(const Event& event) {
  const std::vector<ListedAlert> alerts = list_alerts(peer_);
  const ListedAlert* listed = find_alert(alerts, ledger_.story.subject_of(event.what));
  if (listed == nullptr) return {};
  std::string text = event.with;
  for (const ListedAlert& other : alerts) {
    if (text == "attach" && !other.incident.empty()) text += ' ' + other.incident;
  }
  const Reply reply =
      console_.post(event.who, "/alerts/" + listed->id + "/commands", {{"text", text}});
  Effect effect{reply_in(reply)};
  if (!slack::true_at(reply.body(), "changed")) return effect;
  for (const std::string& problem : ledger_.problems_in(listed->title))
    effect.targets.push_back({problem, ledger_.known.alerts.at(problem).version, true});
  return effect;
}

Answers::Effect Answers::command_incident(const Event& event) {
  const std::vector<ListedAlert> alerts = list_alerts(peer_);
  const ListedAlert* listed = find_alert(alerts, ledger_.story.subject_of(event.what));
  std::string incident = listed == nullptr ? "" : listed->incident;
  for (const Hold& hold : ledger_.known.alerts.at(event.what).holds) {
    if (event.with == "reopen" && !hold.incident.empty()) incident = hold.incident;
  }
  if (incident.empty()) return {};
  const bool resolves = verb_of(event) == "resolve";
  nlohmann::json body{{"text", event.with}};
  if (event.with == kConfirmedResolution) body = {{"text", "resolve"}, {"confirm", true}};
  const Reply reply = console_.post(event.who, "/incidents/" + incident + "/commands", body);
  Effect effect{reply_in(reply), {}, incident};
  if (!slack::true_at(reply.body(), "changed")) return effect;
  effect.targets = covered_by(between(reply.text, "This covers ", "\\n"), event.who);
  // CommandChecker judges which of the incident's alerts the command may silence.
  const std::vector<ListedAlert> after = list_alerts(peer_);
  for (const ListedAlert& member : alerts) {
    if (member.incident != incident ||
        (resolves && std::ranges::contains(after, member.id, &ListedAlert::id)))
      continue;
    for (const std::string& problem : ledger_.problems_in(member.title)) {
      if (!std::ranges::contains(effect.targets, problem, &Target::problem))
        effect.targets.push_back({problem, ledger_.known.alerts.at(problem).version, resolves});
    }
  }
  return effect;
}

void Answers::record(const Event& event, const Effect& effect) {
  static const std::map<std::string, Hold::Kind> kHolds{{"ack", Hold::Kind::kAcknowledgement},
                                                        {"snooze", Hold::Kind::kSnooze},
                                                        {"cancel", Hold::Kind::kCancellation},
                                                        {"resolve", Hold::Kind::kClosure}};
  const Time now = peer_.now();
  const std::string verb = verb_of(event);
  Hold hold{.who = event.who,
            .at = now,
            .length = verb == "ack" ? Duration() : ledger_.intent.mute_after_resolve,
            .was_promised = says(effect.reply, "Nobody else will be paged")};
  if (verb == "snooze")
    hold.length = crdt::parse_duration(event.with.substr(event.with.rfind(' '))).value_or(0ms);
  if (verb == "resolve") hold.incident = effect.incident;
  for (const Target& target : effect.targets) {
    AlertFacts& alert = ledger_.known.alerts.at(target.problem);
    for (Hold& earlier : alert.holds) earlier.worked_at = now;
    hold.version = target.version;
    hold.is_sure =
        target.is_sure && alert.is_firing && target.version.firing == alert.version.firing;
    if (kHolds.contains(verb)) {
      hold.kind = kHolds.at(verb);
      ledger_.add_hold(target.problem, hold);
    } else if (verb == "unack" || verb == "escalate" || verb == "reassign") {
      ledger_.end_hold(target.problem, event.with, hold.is_sure, now);
    }
  }
  if (verb != "reopen" || effect.incident.empty()) return;
  for (auto& [problem, alert] : ledger_.known.alerts) {
    const auto is_undone = [&](const Hold& one) { return one.incident == effect.incident; };
    if (!says(effect.reply, "eopened") || std::erase_if(alert.holds, is_undone) == 0) continue;
    alert.touched_at = now;
    for (Hold& earlier : alert.holds) earlier.worked_at = now;
  }
}

}  // namespace simulation::long_run
