// Reads the lines about providers, sites, heartbeats and the admin API.
#include <algorithm>
#include <array>

#include "node/demo/language/contained_settings.h"
#include "node/demo/language/readers.h"
#include "node/demo/language/words.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace node::cli {
namespace {

crdt::Result<std::string> read_provider_name(std::string_view word) {
  const std::set<std::string> known = slack::oncall::provider_names();
  std::string name = slack::to_lower(word);
  if (known.contains(name)) return name;
  return crdt::Error(in_quotes(word) + " is not a provider; use one of " +
                     slack::comma_list(known));
}

// Returns whether the text says "down", or nothing unless it says that or "up".
std::optional<bool> read_down_or_up(std::string_view text) {
  const std::string state = slack::to_lower(text);
  return state == "down" || state == "up" ? std::optional(state == "down") : std::nullopt;
}

}  // namespace

ReadLine read_no_samples_line(VerbInput in) {
  if (slack::equal_ignoring_case(in.rest, "samples")) return DemoLine(NoSamplesLine{});
  return crdt::Error("write no samples, or see help");
}

ReadLine read_providers_line(VerbInput in) {
  std::string text(in.rest);
  std::ranges::replace(text, ',', ' ');
  ProvidersLine line;
  in.rest = slack::trim(text);
  if (in.rest.empty()) return in.needs("name them, or write none", "slack ntfy twilio");
  const bool has_none = take_keyword(in.rest, "none");
  while (!in.rest.empty() && !take_keyword(in.rest, "on")) {
    const auto name = read_provider_name(take_word(in.rest));
    if (!name) return name.error();
    line.names.insert(*name);
  }
  if (has_none != line.names.empty()) return in.needs("name them, or write none", "ntfy on 2 3");
  if (in.rest.empty()) return DemoLine(line);
  const auto peers = read_peer_set(in.rest, in.scope.peers);
  if (!peers) return peers.error();
  line.peers = *peers;
  return DemoLine(line);
}

ReadLine read_outage_line(VerbInput in) {
  const bool is_slack = in.verb == kSlackProvider;
  const std::string_view word = is_slack ? in.verb : take_word(in.rest);
  const auto is_down = read_down_or_up(in.rest);
  if (!is_down && is_slack) return crdt::Error("write slack down or slack up");
  if (!is_down) return in.needs("give its name and its state", "twilio down or provider twilio up");
  const auto name = read_provider_name(word);
  if (!name) return name.error();
  return DemoLine(OutageLine{*is_down, *name});
}

ReadLine read_site_line(VerbInput in) {
  const std::string name = slack::to_lower(take_word(in.rest));
  if (!slack::is_name(name) || in.rest.empty())
    return in.needs("give its name, and its peers or its state", "oslo 1 2 or site oslo down");
  if (const auto is_down = read_down_or_up(in.rest))
    return DemoLine(SiteOutageLine{name, *is_down});
  const auto peers = read_peer_set(in.rest, in.scope.peers);
  if (!peers) return peers.error();
  return DemoLine(SiteLine{name, *peers});
}

ReadLine read_heartbeat_line(VerbInput in) {
  using Job = HeartbeatLine::Job;
  static const std::map<std::string, Job> kJobs{
      {"beats", Job::kBeats}, {"stops", Job::kStops}, {"fails", Job::kFails}};
  const std::string name = slack::to_lower(take_word(in.rest));
  const auto job = kJobs.find(slack::to_lower(in.rest));
  if (job == kJobs.end() || !slack::is_name(name))
    return in.needs("give its name, and then stops, fails or beats", "nightly-backup stops");
  return DemoLine(HeartbeatLine{name, job->second, in.to.peer});
}

ReadLine read_api_line(VerbInput in) {
  constexpr std::array<std::string_view, 5> kMethods{"GET", "POST", "PUT", "PATCH", "DELETE"};
  if (in.to.user) return crdt::Error("api is sent by the operator; name no person before it");
  const auto method = std::ranges::find_if(kMethods, [word = take_word(in.rest)](auto one) {
    return slack::equal_ignoring_case(word, one);
  });
  const std::string target(take_word(in.rest));
  const auto is_visible = [](char c) { return c > ' ' && c <= '~'; };
  if (method == kMethods.end() || !target.starts_with('/') ||
      !std::ranges::all_of(target, is_visible))
    return in.needs("give a method and a path", "GET /api/v1/cluster");
  ApiLine line{in.to, std::string(*method), target};
  if (in.rest.empty() || in.rest.starts_with('#')) return DemoLine(line);
  const auto body = read_inline_object(in.rest);
  if (!body) return crdt::Error("the body: " + body.error().message);
  line.body = slack::json_text(*body);
  return DemoLine(line);
}

}  // namespace node::cli
