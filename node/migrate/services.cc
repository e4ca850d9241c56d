#include "node/migrate/services.h"

#include <re2/re2.h>

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/base/text/labels.h"
#include "slack/base/text/pattern_mistakes.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/service_keys.h"

namespace node::migrate {

using nlohmann::json;

void Conditions::add(const std::string& label, Test test, const std::string& text,
                     bool is_negated) {
  json& tests = tests_[label];
  const bool is_regex = test == Test::kMatches || test == Test::kHasMatch;
  const bool opens = test == Test::kContains || test == Test::kEndsWith || test == Test::kHasMatch;
  const bool goes_on =
      test == Test::kContains || test == Test::kStartsWith || test == Test::kHasMatch;
  const bool is_plain = !is_regex && !text.contains('*') && !slack::looks_like_regex(text) &&
                        slack::mistake_in_pattern(text).empty() &&
                        slack::word_list_in(label, text) != slack::WordList::kLikely;
  const std::string any = is_plain && (is_negated || !tests.contains("is")) ? "*" : ".*";
  const std::string core = any == "*"                ? text
                           : test == Test::kHasMatch ? "(?:" + text + ')'
                           : is_regex                ? text
                                                     : re2::RE2::QuoteMeta(text);
  const char* key = any == "*" ? (is_negated ? "not" : "is") : is_negated ? "not_regex" : "regex";
  tests[key].push_back((opens ? any : "") + core + (goes_on ? any : ""));
}

void Conditions::add_similar(const std::string& label, Test test, const std::string& text,
                             bool is_negated) {
  add(label, test, text, is_negated);
  may_miss_ = true;
  may_take_more_ |= is_negated;
}

json Conditions::match() const {
  json match = tests_;
  for (json& tests : match) {
    for (json& list : tests) {
      if (list.size() == 1) list = json(list[0]);
    }
    if (tests.size() == 1 && tests.contains("is")) tests = json(tests["is"]);
  }
  return match;
}

void ServiceDraft::add_route(const std::string& title, const std::optional<Conditions>& conditions,
                             const std::optional<std::string>& policy, const json& more) {
  if (is_complete_) return;
  const bool is_silent = policy && policy->empty();
  if (policy && !is_silent) policy_ = *policy;
  json route{{"match", conditions ? conditions->match() : json()}};
  route[is_silent ? "notify" : "policy"] = is_silent ? json(false) : json(policy.value_or(""));
  route.update(more);
  if (more.contains("service")) route.erase("policy");
  if (is_silent) route["confirmed"] = false;
  if (!policy || !conditions || (is_silent && conditions->may_take_more()) ||
      !entry_.check({{"policy", "any"}, {"routes", json::array({route})}})) {
    entry_.note("The route " + slack::quote_typed(title) +
                " is left out, so later routes get its alerts. Add it to `routes`, with conditions "
                "on labels.");
    lacks_route_ |= !is_silent;
  } else if (is_silent && lacks_route_) {
    entry_.note("The route " + slack::quote_typed(title) +
                " pages nobody. It is left out, because it could get the alerts of an earlier "
                "route. Add it to `routes` once the trial shows that those work.");
  } else {
    if (conditions->may_miss()) {
      entry_.note("The route " + slack::quote_typed(title) +
                  " tests a label that some monitors fill differently. Check it during the trial.");
      lacks_route_ |= !is_silent;
    }
    if (is_silent) {
      entry_.note("The route " + slack::quote_typed(title) +
                  " pages nobody. Critical alerts, errors and those without a severity pass it and "
                  "page, until you delete its `confirmed: false`.");
    }
    lacks_route_ |= more.contains("hours");
    is_complete_ = route["match"].empty() && !more.contains("hours");
    if (!is_complete_ || is_silent || !more.empty()) routes_.push_back(std::move(route));
  }
}

void ServiceDraft::add_key(const std::string& integration, const std::string& key) {
  if (key.size() < slack::oncall::kServiceKeyCharsMin || key.contains('*')) {
    return entry_.note("The API does not give the key of the integration " +
                       slack::quote_typed(integration) +
                       ". Copy it from the monitor into `keys`, or give the monitor a new token.");
  }
  const json hash = slack::oncall::hash_of_service_key(key);
  if (std::count(keys_.begin(), keys_.end(), hash) == 0) keys_.push_back(hash);
}

void ServiceDraft::put(json value) {
  if (!policy_.empty()) value["policy"] = policy_;
  if (!value.contains("policy")) {
    return entry_.note(
        "It is left out, because it pages nobody. Muster refuses its keys. Add it by hand, with a "
        "`policy`, if monitors send to it.");
  }
  if (!routes_.empty()) value["routes"] = routes_;
  std::sort(keys_.begin(), keys_.end());
  if (!keys_.empty()) value["keys"] = keys_;
  json named = value;
  named["name"] = entry_.title;
  entry_.put(entry_.title != entry_.name && entry_.check(named) ? std::move(named)
                                                                : std::move(value));
}

void make_all_urgent(Entry& entry, json& value) {
  value["urgent"] = {"critical", "error", "warning", "info"};
  entry.remarks.emplace_back(
      "Every alert pages, as before. Delete `urgent` to let minor ones be quiet.");
}

std::string advice_for_mail(const Entry& service) {
  return "takes e-mail. Set up a mailbox, and have its senders write to NAME+" + service.name +
         "@DOMAIN.";
}

std::optional<std::string> route_target(Account& account, Section section, const std::string& id,
                                        Entry& user) {
  std::string name = account.need(section, id, user);
  return name.empty() ? std::nullopt : std::optional(std::move(name));
}

}  // namespace node::migrate
