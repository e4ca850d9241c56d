#include "simulation/long_run/story/story.h"

#include <algorithm>
#include <array>
#include <map>

#include "crdt/base/duration.h"
#include "simulation/long_run/story/names.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/json/yaml_writer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"

namespace simulation::long_run {
namespace {

using nlohmann::json;
using slack::ValueReader;

constexpr std::size_t kStoryEventsMax = 50'000;
constexpr std::size_t kStoryWordMax = 200;

// In the order of the enumerators.
constexpr std::array<std::string_view, 7> kFormatNames{
    "alertmanager", "alertmanager-to-pagerduty", "generic", "pagerduty", "opsgenie", "uptime-kuma",
    "heartbeat"};
constexpr std::array<std::string_view, 25> kVerbNames{
    "break",          "recover",       "silence",      "stall",     "say",
    "override",       "swap",          "maintain",     "apply",     "rename",
    "replace-token",  "back-up",       "restore",      "restart",   "fail-provider",
    "refuse-address", "lose-messages", "go-away",      "come-back", "page",
    "partition",      "crash-peer",    "restore-peer", "add-peer",  "remove-peer"};
constexpr std::array<std::string_view, 6> kWaysToSay{"alert", "incident", "link",
                                                     "own",   "slack",    "text"};

// The keys that an event must have besides "at" and "do", and those that it may have.
struct VerbKeys {
  std::vector<std::string> required;
  std::vector<std::string> optional{};
};

VerbKeys keys_of(Verb verb) {
  switch (verb) {
    case Verb::kBreak:
      return {{"what"}, {"with"}};
    case Verb::kRecover:
    case Verb::kReplaceToken:
    case Verb::kRemovePeer:
      return {{"what"}, {"via"}};
    case Verb::kRestorePeer:
      return {{"what"}};
    case Verb::kSilence:
    case Verb::kStall:
    case Verb::kFailProvider:
    case Verb::kPartition:
    case Verb::kCrashPeer:
      return {{"what", "for"}};
    case Verb::kSay:
      return {{"who", "what", "with", "via"}};
    case Verb::kOverride:
    case Verb::kRefuseAddress:
    case Verb::kLoseMessages:
      return {{"who", "what", "for"}};
    case Verb::kSwap:
    case Verb::kPage:
      return {{"who", "what", "with", "for"}};
    case Verb::kGoAway:
      return {{"who", "for"}, {"with"}};
    case Verb::kComeBack:
      return {{"who"}};
    case Verb::kMaintain:
      return {{"who", "value", "for"}};
    case Verb::kApply:
      return {{"value"}};
    case Verb::kRename:
      return {{"what", "with"}};
    case Verb::kRestart:
      return {{}, {"for"}};
    default:
      return {};
  }
}

std::string read_word(const ValueReader& value) {
  return value.present() ? value.text(1, kStoryWordMax) : "";
}

std::size_t read_choice(const ValueReader& value, const auto& names) {
  const auto found = std::ranges::find(names, slack::to_lower(read_word(value)));
  if (found != names.end()) return static_cast<std::size_t>(found - names.begin());
  value.fail("expected one of " + slack::comma_list(names));
  return 0;
}

Duration read_span(const ValueReader& value) {
  if (!value.present()) return {};
  const auto span = crdt::parse_whole<std::chrono::seconds>(read_word(value));
  if (span && *span <= kStoryLengthMax) return *span;
  value.fail("expected a duration such as 90s or 2d3h, up to " +
             crdt::compact_duration(kStoryLengthMax));
  return {};
}

void expect_listed(const ValueReader& value, const auto& entries, const char* section) {
  if (!entries.contains(read_word(value)))
    value.fail(slack::quote_typed(read_word(value)) + " is not under " + section);
}

Sender read_sender(const ValueReader& item) {
  item.expect_keys({"format", "key", "repeat", "service"});
  const Sender sender{static_cast<Format>(read_choice(item["format"], kFormatNames)),
                      read_span(item["repeat"]), read_word(item["service"]),
                      read_word(item["key"])};
  if (sender.format == Format::kHeartbeat && sender.repeat == 0s)
    item["repeat"].fail("is missing; expected the time between two beats");
  return sender;
}

Problem read_problem(const ValueReader& item, const std::string& name, const Story& story) {
  item.expect_keys({"key", "labels", "sender"});
  expect_listed(item["sender"], story.senders, "senders");
  Problem problem{read_word(item["sender"]), item["key"].present() ? read_word(item["key"]) : name};
  for (const std::string& label : item["labels"].keys())
    problem.labels.emplace(label, item["labels"][label].text(1, kStoryWordMax));
  return problem;
}

Event read_event(const ValueReader& item, const Story& story) {
  const auto verb = static_cast<Verb>(read_choice(item["do"], kVerbNames));
  VerbKeys keys = keys_of(verb);
  keys.required.insert(keys.required.end(), {"at", "do"});
  keys.optional.insert(keys.optional.end(), keys.required.begin(), keys.required.end());
  item.refuse_other_keys(keys.optional);
  for (const std::string& key : keys.required) {
    if (!item[key].present()) item[key].fail("is missing");
  }
  Event event{read_span(item["at"]),   verb,
              read_word(item["who"]),  read_word(item["what"]),
              read_word(item["with"]), slack::to_lower(read_word(item["via"])),
              read_span(item["for"]),  item["value"].json()};
  if (item["value"].present() && !event.value.is_object()) item["value"].fail_type("an object");
  if (verb == Verb::kBreak || verb == Verb::kRecover || verb == Verb::kSilence ||
      verb == Verb::kSay) {
    expect_listed(item["what"], story.problems, "problems");
  }
  if (verb == Verb::kStall || verb == Verb::kReplaceToken)
    expect_listed(item["what"], story.senders, "senders");
  if (verb == Verb::kSay) read_choice(item["via"], kWaysToSay);
  if (verb == Verb::kLoseMessages) read_choice(item["what"], std::array{"sms", "voice"});
  if (verb == Verb::kRecover && !event.via.empty()) read_choice(item["via"], std::array{"lost"});
  if (verb == Verb::kReplaceToken && !event.via.empty())
    read_choice(item["via"], std::array{"advice"});
  if (concerns_one_peer(verb) && verb != Verb::kAddPeer) read_choice(item["what"], kPeerPlaces);
  if (verb == Verb::kRemovePeer && !event.via.empty())
    read_choice(item["via"], std::array{"force"});
  if (event.at > story.length) item["at"].fail("is after the story's length");
  return event;
}

Story read_story(const ValueReader& root) {
  root.expect_keys({"cap", "events", "length", "peers", "problems", "senders", "setup", "slack"});
  Story story{read_span(root["length"]), root["slack"].present() && root["slack"].boolean()};
  if (story.length == 0s) root["length"].fail("is missing; expected a duration such as 3d");
  if (root["cap"].present()) story.cap = static_cast<std::size_t>(root["cap"].integer(1, 100));
  if (root["peers"].present())
    story.peers = static_cast<int>(root["peers"].integer(1, kStoryPeersMax));
  if (!root["setup"].keys().empty()) story.setup = root["setup"].json();
  for (const std::string& name : root["senders"].keys())
    story.senders[name] = read_sender(root["senders"][name]);
  for (const std::string& name : root["problems"].keys()) {
    if (name.empty()) root["problems"].fail("a problem needs a name");
    story.problems[name] = read_problem(root["problems"][name], name, story);
  }
  std::multimap<Time, ValueReader> items;
  if (root["events"].present()) {
    for (const ValueReader& item : root["events"].items(0, kStoryEventsMax))
      items.emplace(read_span(item["at"]), item);
  }
  StoryNames names(story.setup);
  for (const auto& [at, item] : items) {
    const Event& event = story.events.emplace_back(read_event(item, story));
    if (const auto unknown = names.check(event)) item[unknown->key].fail(unknown->error);
  }
  for (const auto& [name, sender] : story.senders) {
    if (const auto unknown = names.check(sender))
      root["senders"][name][unknown->key].fail(unknown->error);
  }
  return story;
}

std::string span_text(Duration span) {
  return crdt::compact_duration(std::chrono::floor<std::chrono::seconds>(span));
}

json without_empty(json object) {
  for (auto one = object.begin(); one != object.end();) {
    const bool is_empty = one->is_null() || *one == "" || *one == json::object();
    one = is_empty ? object.erase(one) : std::next(one);
  }
  return object;
}

}  // namespace

std::string to_text(const Event& event) {
  std::string line = "{at: " + span_text(event.at) + ", do: ";
  line += kVerbNames.at(static_cast<std::size_t>(event.verb));
  for (const auto& [key, word] : {std::pair("who", &event.who), std::pair("what", &event.what),
                                  std::pair("with", &event.with), std::pair("via", &event.via)}) {
    if (word->empty()) continue;
    line.append(", ").append(key).append(": ").append(slack::json_text(*word));
  }
  if (event.length > 0s || std::ranges::contains(keys_of(event.verb).required, "for"))
    line += ", for: " + span_text(event.length);
  if (!event.value.is_null()) line += ", value: " + slack::json_text(event.value);
  return line + '}';
}

const std::string& Story::subject_of(const std::string& problem) const {
  const auto found = problems.find(problem);
  const Format format = sender_of(problem).format;
  const bool is_named_by_key =
      format == Format::kHeartbeat || format == Format::kAlertmanagerToPagerDuty;
  return is_named_by_key ? found->second.key : found->first;
}

const Sender& Story::sender_of(const std::string& problem) const {
  return senders.at(problems.at(problem).sender);
}

std::string to_text(const Story& story) {
  json senders = json::object();
  for (const auto& [name, sender] : story.senders) {
    senders[name] =
        without_empty({{"format", kFormatNames.at(static_cast<std::size_t>(sender.format))},
                       {"repeat", sender.repeat > 0s ? span_text(sender.repeat) : ""},
                       {"service", sender.service},
                       {"key", sender.key}});
  }
  json problems = json::object();
  for (const auto& [name, problem] : story.problems) {
    problems[name] = without_empty({{"sender", problem.sender},
                                    {"key", problem.key == name ? "" : problem.key},
                                    {"labels", slack::joined_labels(problem.labels)}});
  }
  std::string text = "length: " + span_text(story.length) + '\n';
  if (story.cap > 0) text += "cap: " + std::to_string(story.cap) + '\n';
  if (story.peers > 1) text += "peers: " + std::to_string(story.peers) + '\n';
  if (story.has_slack) text += "slack: true\n";
  text += slack::yaml_entry("setup", story.setup) + slack::yaml_entry("senders", senders) +
          slack::yaml_entry("problems", problems) + "events:\n";
  for (const Event& event : story.events) text.append("  - ").append(to_text(event)) += '\n';
  return text;
}

crdt::Result<Story> parse_story(std::string_view text) {
  const auto file = slack::parse_edited_file(text);
  if (!file) return file.error();
  std::optional<crdt::Error> error;
  Story story = read_story(ValueReader(*file, error));
  if (error) return *error;
  return story;
}

}  // namespace simulation::long_run
