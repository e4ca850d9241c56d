#include "slack/features/api/inputs.h"

#include <algorithm>

#include "crdt/base/parse_integer.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_file.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/entry_names.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/oncall/typed_names.h"

namespace slack::api {
namespace {

constexpr std::size_t kInputWordCharsMax = 65;  // "@" and a token's name.
constexpr std::size_t kInputAddressCharsMax = 254;

bool is_token_actor(std::string_view text) {
  return text.size() > 1 && PersonId(text).is_token() &&
         std::ranges::all_of(text.substr(1), [](char c) {
           return is_letter(c) || is_digit(c) || c == '.' || c == '-' || c == '_';
         });
}

// A guest could list the team by trying beginnings.
NameMatch name_match_of(const Caller& caller) {
  return caller.guest ? NameMatch::kWhole : users::name_match_for(caller.actor());
}

}  // namespace

std::string entry_in(const ApiRequest& call, std::string_view family, const ValueReader& value) {
  const std::string typed = value.present() ? value.text(0, kLabelValueCharsMax) : "";
  if (call.request.caller.guest) return to_lower(typed);
  const auto key = oncall::entry_key(call.context, family, typed);
  if (!key) value.fail(key.error().message);
  return key ? *key : "";
}

Inputs::Inputs(const ApiRequest& call) : call_(call), is_query_(true) {
  for (const auto& [name, value] : call.request.query.fields()) {
    if (!value.empty()) json_[std::string(name)] = value;
  }
}

Inputs::Inputs(const ApiRequest& call, std::initializer_list<std::string_view> keys) : call_(call) {
  const RouteRequest& request = call.request;
  if (request.body.empty()) {
    error_ = crdt::Error("the request needs a JSON object as its body");
  } else if (auto parsed = parse_json_file(request.body); !parsed) {
    error_ = crdt::Error("the body is not valid JSON: " + parsed.error().message);
  } else if (!parsed->is_object()) {
    error_ = crdt::Error("the body must be a JSON object");
  } else {
    json_ = *std::move(parsed);
    root_.expect_keys(keys);
  }
}

ValueReader Inputs::required(std::string_view name) const {
  ValueReader value = root_[name];
  if (!value.present()) value.fail("is required");
  return value;
}

Inputs::Text Inputs::text(const ValueReader& value, std::size_t chars_max) {
  if (!value.present()) return std::nullopt;
  std::string read = value.text(1, chars_max);
  std::erase(read, '\r');
  if (trim(markup_from_plain(read)).empty()) value.fail("has no visible characters");
  return read;
}

Inputs::Text Inputs::one_of(const ValueReader& value, const std::vector<std::string_view>& words) {
  if (!value.present()) return std::nullopt;
  std::string word = to_lower(value.text(1, kInputWordCharsMax));
  if (!std::ranges::contains(words, word)) value.fail("expected one of " + comma_list(words));
  return word;
}

std::optional<bool> Inputs::flag(const ValueReader& value) {
  const Text word = one_of(value, {"true", "false"});
  return word ? std::optional(word == "true") : std::nullopt;
}

std::uint32_t Inputs::count(const ValueReader& value, std::uint32_t fallback, std::uint32_t max) {
  if (!value.present()) return fallback;
  const auto number =
      crdt::parse_integer<std::uint32_t>(value.text(1, kInputWordCharsMax)).value_or(0);
  if (number >= 1 && number <= max) return number;
  value.fail("expected a number from 1 to " + std::to_string(max));
  return fallback;
}

Inputs::Text Inputs::phase(const ValueReader& value) {
  return one_of(value, {std::begin(kPhases), std::end(kPhases)});
}

std::optional<FieldVersion> Inputs::version(const ValueReader& value) {
  if (!value.present()) return std::nullopt;
  auto version = decode_version(value.text(0, 1000));
  if (!version) value.fail("expected a version that the API has returned");
  return version;
}

std::optional<crdt::WallTime> Inputs::time(const ValueReader& value) {
  if (!value.present()) return std::nullopt;
  const auto time = parse_rfc3339(value.text(1, kInputWordCharsMax));
  if (!time) value.fail("expected a time such as 2026-03-01T14:05:00Z, or a date");
  return time;
}

Inputs::Text Inputs::severity(const ValueReader& value) const {
  if (!value.present()) return std::nullopt;
  const std::string word = casefold(value.text(1, kInputWordCharsMax));
  for (const Severity& severity : call_.settings.severities) {
    if (word == severity.name || word == casefold(severity.label)) return severity.name;
  }
  value.fail("expected one of " + comma_list(call_.settings.severities, &Severity::name));
  return std::nullopt;
}

Inputs::Text Inputs::status(const ValueReader& value) const {
  if (!value.present()) return std::nullopt;
  const StatusSet& statuses = call_.settings.statuses;
  const auto matches = statuses.match(value.text(1, kInputWordCharsMax));
  if (matches.size() == 1) return matches.front()->name;
  value.fail("expected one of " + comma_list(statuses.all(), &Status::name));
  return std::nullopt;
}

Inputs::Text Inputs::person(const ValueReader& value) const {
  if (!value.present()) return std::nullopt;
  std::string word = value.text(1, kInputAddressCharsMax);
  if (to_lower(word) == kMe) return call_.request.caller.actor();
  if (is_token_actor(word) && word.size() <= kInputWordCharsMax) return word;
  users::PeopleList people(call_.context);
  const NameMatch match = name_match_of(call_.request.caller);
  const auto found = people.find(word, match);
  if (found) return *found;
  if (!people.nearest(word).empty() || !people.find_by_name(word, match))
    value.fail(found.error().message);
  return read_person_or_group_id(
      value, R"("me", a name, a handle, a Slack user id, or "@" and the name of a token)");
}

std::vector<std::string> Inputs::people(const ValueReader& value) const {
  std::vector<std::string> people;
  if (!value.present()) return people;
  for (const ValueReader& item : value.items(0, kUsersMax)) {
    if (!item.present()) item.fail("must not be null");
    const std::string user = person(item).value_or("");
    if (!std::ranges::contains(people, user)) people.push_back(user);
  }
  return people;
}

std::optional<StartPage> Inputs::page(const ValueReader& value) const {
  const Text typed = text(value, kTitleCharsMax);
  if (!typed) return std::nullopt;
  oncall::OnCallSetup setup(call_.context);
  // A handle precedes an entry's shown name.
  const auto key = setup.people().find_listed(*typed).empty()
                       ? oncall::entry_key(setup.reader(), oncall::kPageableKeys, *typed)
                       : to_lower(trim(*typed));
  if (!key) {
    value.fail(key.error().message);
    return std::nullopt;
  }
  const std::string& name = *key;
  const EntryNames entries(call_.context);
  const bool is_target = is_name(name) && setup.policy_for(name);
  if (!is_target && is_name(name) && oncall::Teams(setup).find(name)) {
    const auto is_reached = [&](const std::string& one) { return setup.reaches_anyone(one); };
    if (std::ranges::none_of(oncall::Teams(setup).targets_of(name), is_reached))
      value.fail("nobody in the team " + unescape(entries.team(name)) + " can be paged right now");
    return StartPage{.name = name};
  }
  const NameMatch match = name_match_of(call_.request.caller);
  const auto target = is_target ? name : setup.people().find(*typed, match);
  if (!target) {
    value.fail(setup.people().find_by_name(*typed, match)
                   ? "there is no person, team, service, policy or schedule " + quote_typed(*typed)
                   : target.error().message);
    return std::nullopt;
  }
  if (!setup.reaches_anyone(*target))
    value.fail(is_target ? "nobody is on call for " + unescape(entries.target(name)) + " right now"
                         : "this person has no contact, or has left");
  return is_target ? StartPage{.name = name} : StartPage{{*target}};
}

std::optional<TeamFilter> Inputs::team(const ValueReader& value) const {
  if (!value.present()) return std::nullopt;
  oncall::OnCallSetup setup(call_.context);
  oncall::Teams teams(setup);
  const std::string name = entry_in(call_, oncall::kTeamKeys, value);
  auto team = call_.request.caller.guest ? std::nullopt : teams.find(name);
  if (team) return TeamFilter{std::move(team->members), teams.owned_by(name)};
  value.fail("there is no such team");
  return std::nullopt;
}

std::optional<RouteResponse> Inputs::refusal() const {
  if (!error_) return std::nullopt;
  const std::string& message = error_->message;
  const bool names_parameter = is_query_ && message.starts_with("$.");
  return error_response(400, names_parameter ? "parameter " + message.substr(2) : message);
}

}  // namespace slack::api
