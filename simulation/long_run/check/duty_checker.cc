#include "simulation/long_run/check/duty_checker.h"

#include <algorithm>

#include "simulation/long_run/check/excuses.h"
#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

constexpr std::chrono::hours kNoticeRetriedFor{21};

bool surely_gets_pages(const Responder& responder) {
  return std::ranges::any_of(responder.contacts, [&](const Contact& one) {
    return !one.has_cap() && (one.provider != "slack" || responder.contacts.size() == 1);
  });
}

}  // namespace

void DutyChecker::read_list(const std::string& name, const std::string& id) {
  const Time now = std::chrono::floor<std::chrono::seconds>(peer_.now());
  const nlohmann::json body =
      peer_
          .call("GET",
                "/api/v1/people/" + id + "/duties?to=" + instant_text(ledger_.story.length + 1h))
          .body();
  List read;
  for (const nlohmann::json& one : slack::child(body, "duties")) {
    const std::string kind = slack::string_at(one, "kind");
    const bool is_step = kind == "step";
    const std::string entry = slack::string_at(one, is_step ? "policy" : "schedule");
    read.push_back({entry.empty() ? kOperators : entry + (kind == "backup" ? kNextOf : ""), is_step,
                    parse_instant(one.at("start")).value(), parse_instant(one.at("end")).value()});
  }
  const bool is_first = !lists_.contains(name);
  List& known = lists_[name];
  for (Listed& one : known) {
    const std::size_t slash = std::min(one.entry.find('/'), one.entry.size());
    one.entry = ledger_.intent.present(one.entry.substr(0, slash)) + one.entry.substr(slash);
  }
  const auto future = [&](const List& list) {
    std::set<Listed> later;
    for (const Listed& one : list) {
      if (one.end > now + kTolerance)
        later.insert(
            {one.entry, one.is_step, std::max<Time>(one.start, now + kTolerance), one.end});
    }
    return later;
  };
  // A second change can take the first back before anyone is told.
  if (!is_first && future(known) != future(read) && untold_.erase(name) == 0) untold_[name] = now;
  for (Listed& one : known) one.end = std::min(one.end, now);
  std::erase_if(known, [](const Listed& one) { return one.end < one.start; });
  known.insert(known.end(), read.begin(), read.end());
}

bool DutyChecker::takes_notices(const std::string& name) const {
  const auto found = ledger_.staff.responders.find(name);
  if (found == ledger_.staff.responders.end() || found->second.leaves_at != Time::max())
    return false;
  const bool is_in_slack = !found->second.id.starts_with("P-");
  return std::ranges::any_of(found->second.contacts, [&](const Contact& one) {
    return !one.is_urgent_only &&
           (is_in_slack ? one.provider == "slack" : !one.has_cap() && one.provider != "webhook");
  });
}

void DutyChecker::look(const std::vector<Message>& notices) {
  const Time now = peer_.now();
  if (peer_.is_running() && std::exchange(read_for_, ledger_.changed_at) != ledger_.changed_at) {
    for (const auto& [name, responder] : ledger_.staff.responders) {
      if (!responder.id.empty()) read_list(name, responder.id);
    }
  }
  if (peer_.is_running() && now <= rota_.changed_at() + 1min) check_schedules();
  for (const Message& notice : notices) {
    const std::string name = ledger_.staff.owner_of(notice.contact());
    untold_.erase(name);
    if (notice.text.contains("You are no") &&
        notice.at > std::max(ledger_.changed_at, ledger_.impaired_until) + kNoticeRetriedFor)
      verdict_.add({Promise::kChangeOfDutyIsTold, now, "",
                    name + " is told of a change, although there was none."});
  }
  std::erase_if(untold_, [&](const auto& one) {
    if (now < one.second + kTolerance) return false;
    if (ledger_.impaired_until + kTolerance < one.second && takes_notices(one.first))
      verdict_.add({Promise::kChangeOfDutyIsTold, now, "",
                    "The duties of " + one.first + " changed at " + moment_text(one.second) +
                        ", and they were not told."});
    return true;
  });
}

bool DutyChecker::had_duty(const std::string& name, const std::set<std::string>& policies,
                           Time from, Time to) const {
  const auto is_theirs = [&](const Listed& one) {
    return std::ranges::any_of(policies, [&](const std::string& policy) {
      const Policy* found = ledger_.staff.policy(policy);
      if (one.is_step || found == nullptr) return one.entry == policy;
      return std::ranges::any_of(found->steps, [&](const Step& step) {
        return std::ranges::contains(step.schedules, one.entry);
      });
    });
  };
  const auto list = lists_.find(name);
  return list != lists_.end() && std::ranges::any_of(list->second, [&](const Listed& one) {
           return one.start <= to && from <= one.end && (policies.empty() || is_theirs(one));
         });
}

// Whether a schedule shows the person, or one of the chains has nobody else who is sure to be
// reached.
bool DutyChecker::is_needed(const std::string& name, const std::set<std::string>& policies) const {
  const auto has_other = [&](const std::string& policy) {
    return std::ranges::any_of(rota_.present_in(policy), [&](const std::string& other) {
      return surely_gets_pages(ledger_.staff.responders.at(other));
    });
  };
  const auto shows = [&](const std::string& policy) {
    return rota_.present_in(policy).contains(name);
  };
  const std::string& fallback = ledger_.intent.fallback;
  if (shows(fallback) || std::ranges::any_of(policies, shows)) return true;
  return !has_other(fallback) && (policies.empty() || !std::ranges::all_of(policies, has_other));
}

void DutyChecker::check_schedules() {
  const Time now = peer_.now();
  for (const std::string& schedule : ledger_.staff.schedules) {
    for (const std::string& place : {schedule, schedule + kNextOf}) {
      for (const std::string& name : rota_.on_call(place, now, now)) {
        if (!rota_.is_spared(name)) continue;
        verdict_.add({Promise::kAbsentAreSpared, now, "",
                      crdt::concat(place, " shows ", name, ", who is away.")});
      }
    }
  }
}

void DutyChecker::check(const Message& message, const std::vector<std::string>& problems) {
  if (message.result != Message::Result::kDelivered) return;
  const std::string name = ledger_.staff.owner_of(message.contact());
  if (message.volume != Message::Volume::kRing || problems.empty() || counts_others(message.text) ||
      !lists_.contains(name))
    return;
  // A step that began this long ago can still send.
  const Time from = message.at - ledger_.extremes.after_max - kMessageDelayMax;
  std::set<std::string> policies;
  bool has_held = false;
  for (const std::string& problem : problems) {
    const AlertFacts& alert = ledger_.known.alerts.at(problem);
    if (!alert.follows_route() || !alert.is_firing || ledger_.impaired_until >= from) return;
    policies.insert(alert.policies.begin(), alert.policies.end());
    has_held |= alert.holders.contains(name);
  }
  const auto complain = [&](Promise promise, const char* although) {
    verdict_.add({promise, message.at, problems.front(),
                  crdt::concat(name, " is rung by ", message.provider, " for ", problems.front(),
                               ", although ", although)});
  };
  if (rota_.is_away(name, message.at) || rota_.is_away(name, from)) {
    if (rota_.changed_at() < from && ledger_.failed_at < from - ledger_.extremes.policy_max &&
        !is_needed(name, policies))
      complain(Promise::kAbsentAreSpared, "they are away, and someone else is not.");
    return;
  }
  policies.insert(ledger_.intent.fallback);
  // After an edit, the policies may no longer show which duty it was.
  const Time began = from - ledger_.extremes.policy_max;
  if (ledger_.changed_at >= began) policies.clear();
  if (!has_held && message.at != ledger_.stood_in_at &&
      !had_duty(name, policies, began, message.at))
    complain(Promise::kDutyWasListed, "their list had no such duty.");
}

}  // namespace simulation::long_run
