#include "simulation/long_run/actors/shifts.h"

#include "crdt/base/duration.h"
#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {

std::string change_shift(const Event& event, Console& console, Ledger& ledger, Time now) {
  const std::string path = "/schedules/" + event.what;
  const Time end = std::chrono::floor<std::chrono::seconds>(now + event.length);
  nlohmann::json body{{"end", instant_text(end)}};
  const bool is_swap = event.verb == Verb::kSwap;
  if (!is_swap) body["person"] = event.who;
  Reply reply = console.post(event.who, path + (is_swap ? "/swaps" : "/overrides"), body);
  if (reply.is_ok() && is_swap) {
    const std::string id = slack::string_at(reply.body(), "id");
    reply = console.post(event.with, path + "/swaps/" + id + "/accept", nlohmann::json::object());
  }
  if (!reply.is_ok()) return "";
  ledger.changed_at = ledger.known.took_shift_at[is_swap ? event.with : event.who] = now;
  std::erase_if(ledger.known.covers, [&](const Cover& one) { return one.schedule == event.what; });
  if (!is_swap) ledger.known.covers.push_back({event.what, event.who, end});
  return (is_swap ? event.with + " accepts a swap with " + event.who + " in "
                  : event.who + " takes over ") +
         event.what + " for " + crdt::duration_text(event.length) + '.';
}

std::string go_away(const Event& event, Console& console, Ledger& ledger, Time now) {
  const Time start = std::chrono::floor<std::chrono::seconds>(now);
  const Time end = start + event.length;
  const Reply reply = console.post(event.who, "/people/me/away",
                                   {{"start", instant_text(start)}, {"end", instant_text(end)}});
  if (!reply.is_ok()) return "";
  const nlohmann::json body = reply.body();
  const std::string id = slack::string_at(body, "id");
  ledger.changed_at = now;
  ledger.known.absences[event.who].push_back({start, end, id});
  std::erase_if(ledger.known.covers, [&](const Cover& one) { return one.person == event.who; });
  std::string text = event.who + " goes away for " + crdt::duration_text(event.length) + '.';
  std::set<std::string> schedules;
  for (const nlohmann::json& duty : slack::child(body, "duties")) {
    const std::string name = slack::string_at(duty, "schedule");
    if (event.with.empty() || name.empty() || !schedules.insert(name).second) continue;
    const std::string path = crdt::concat("/schedules/", name, "/swaps/", id, "/accept");
    if (!console.post(event.with, path, nlohmann::json::object()).is_ok()) continue;
    ledger.known.took_shift_at[event.with] = ledger.stood_in_at = now;
    std::erase_if(ledger.known.covers, [&](const Cover& one) { return one.schedule == name; });
    text += crdt::concat(" ", event.with, " covers for them in ", name, ".");
  }
  return text;
}

std::string come_back(const Event& event, Peer& peer, Ledger& ledger) {
  const auto person = ledger.staff.responders.find(event.who);
  if (person == ledger.staff.responders.end() || !peer.is_running()) return "";
  bool has_ended = false;
  for (Absence& one : ledger.known.absences[event.who]) {
    const std::string path = "/api/v1/people/" + person->second.id + "/away/" + one.id;
    if (one.end <= peer.now() || !peer.call("DELETE", path).is_ok()) continue;
    one.end = ledger.changed_at = peer.now();
    has_ended = true;
  }
  return has_ended ? event.who + " comes back early." : "";
}

std::string start_window(const Event& event, Console& console, Ledger& ledger, Time now) {
  const Time end = std::chrono::floor<std::chrono::seconds>(now + event.length);
  const nlohmann::json body{{"match", event.value}, {"end", instant_text(end)}};
  if (!console.post(event.who, "/maintenance", body).is_ok()) return "";
  ledger.known.windows.push_back(
      {.match = matcher_of(event.value), .start = now, .end = end, .by = event.who});
  return event.who + " starts maintenance of " + event.value.dump() + " for " +
         crdt::duration_text(event.length) + '.';
}

}  // namespace simulation::long_run
