#include "tests/support/folder_rules.h"

#include <map>
#include <vector>

namespace tests {
namespace {

// These stand for every folder that is not listed, so a new feature needs no entry. Features may
// include the libraries before them, but not each other.
constexpr std::string_view kAnyFeature = "slack/features/*";
constexpr std::string_view kAnySlackFeature = "slack/workspace/*";
constexpr std::string_view kLastSlackLibrary = "slack/workspace/view";

// A file may include headers of its own folder and of earlier ones. may_include() adds exceptions.
// clang-format off
const std::vector<std::string_view> kFolderOrder = {
    "crdt/base", "crdt/monoid", "crdt/document", "crdt/types", "crdt/codec", "crdt/repository",
    "crdt/repository/components",

    "gossip/crypto", "gossip/protocol", "gossip/swim", "gossip/roster", "gossip/sync",
    "gossip/link", "gossip/cluster", "gossip/send", "gossip/recovery", "gossip/receive",
    "gossip/peer",

    "slack/base/text", "slack/base/json", "slack/base/ids", "slack/base/markup",
    "slack/runtime/hooks", "slack/runtime/feature", "slack/runtime/derived", "slack/runtime/work",
    "slack/domain/sites",
    "slack/domain/people", "slack/domain/oncall/entries", "slack/domain/oncall/contacts",
    "slack/domain/oncall",
    "slack/domain/incident/vocabulary", "slack/domain/incident/english",
    "slack/domain/incident/grammar", "slack/domain/incident/settings",
    "slack/domain/incident/model", "slack/domain/incident/links", "slack/domain/incident/change",
    "slack/domain/incident/fold", "slack/domain/incident/render", "slack/domain/status",
    "slack/domain/incident/notices", "slack/domain/incident",
    "slack/domain/alert/model", "slack/domain/alert/decide",
    "slack/domain/alert", "slack/domain/changes", "slack/domain/rehearsal",

    "slack/features/api/index", "slack/features/status/site",
    "slack/features/paging/providers", "slack/features/paging/pages", "slack/features/paging/send",
    "slack/features/paging/escalate", "slack/features/paging/notices",
    "slack/features/paging/results",
    "slack/features/paging/crossings", "slack/features/paging/front",
    kAnyFeature,

    "slack/workspace/inbound", "slack/workspace/outbound", "slack/workspace/feature",
    "slack/workspace/users", kLastSlackLibrary,
    "slack/workspace/chat/board", "slack/workspace/chat/notify", "slack/workspace/chat/front",
    "slack/workspace/persona/input", "slack/workspace/persona/model",
    "slack/workspace/persona/work", "slack/workspace/persona/follow",
    "slack/workspace/persona/front",
    kAnySlackFeature,

    "slack", "slack/fake/core", "slack/fake/channels", "slack/fake/trackers", "slack/fake",

    "node/core", "node/state", "node/findings", "node/audit", "node/feed",
    "node/admin/settings", "node/admin", "node/mcp",
    "node/web", "node/replica", "node/engine", "node/os/stream", "node/os",
    "node/process", "node/disk", "node/net",
    "node/s3", "node/picture/heif", "node/picture", "node/telemetry", "node/socket",
    "node/config", "node/backup",
    "node/backup/s3", "node/server",
    "node/migrate", "node/migrate/oncall", "node/migrate/opsgenie", "node/migrate/pagerduty",
    "node/cli/common", "node/cli/diagnose", "node/cli/cluster",
    "node/cli/data", "node/cli/app", "node/cli/setup", "node/cli/bootstrap", "node/cli/keys",
    "node/cli/proxy", "node/cli/program",
    "node", "node/demo/language", "node/demo/interpreter", "node/demo/harness",
    "node/demo/prompt", "node/demo/browser", "node/demo",
    "node/bench/load", "node/bench",

    "simulation/core", "simulation/plan", "simulation/disk", "simulation/cluster",
    "simulation/nemesis", "simulation/check", "simulation/replication", "simulation/audit",
    "simulation/incident", "simulation/operators", "simulation/paging", "simulation/follow",
    "simulation/run", "simulation/report", "simulation/scenario", "simulation/rehearsal",
    "simulation/long_run/story", "simulation/long_run/site", "simulation/long_run/check",
    "simulation/long_run/actors", "simulation/long_run", "simulation/cli", "simulation/maelstrom",
};
// clang-format on

// Returns the end of kFolderOrder for a folder that is not listed.
auto position_of_folder(std::string_view folder) {
  static const auto kPositions = [] {
    std::map<std::string_view, decltype(kFolderOrder.begin())> positions;
    for (auto at = kFolderOrder.begin(); at != kFolderOrder.end(); ++at) positions.emplace(*at, at);
    return positions;
  }();
  const auto found = kPositions.find(folder);
  return found == kPositions.end() ? kFolderOrder.end() : found->second;
}

auto position_of_file(std::string_view path) {
  const auto found = position_of_folder(path.substr(0, path.rfind('/')));
  if (found != kFolderOrder.end()) return found;
  if (path.starts_with("slack/features/")) return position_of_folder(kAnyFeature);
  return path.starts_with("slack/workspace/") ? position_of_folder(kAnySlackFeature) : found;
}

// Returns "slack/workspace/chat" for every file of that feature, and "" outside features.
std::string_view feature_of(std::string_view path) {
  const bool is_feature = path.starts_with("slack/features/") ||
                          (path.starts_with("slack/workspace/") &&
                           position_of_file(path) > position_of_folder(kLastSlackLibrary));
  if (!is_feature) return {};
  const std::size_t name = path.find('/', path.find('/') + 1) + 1;
  return path.substr(0, path.find('/', name));
}

}  // namespace

bool is_listed(std::string_view path) {
  return path.starts_with("tests/") || position_of_file(path) != kFolderOrder.end();
}

bool is_pure(std::string_view path) {
  return position_of_file(path) <= position_of_folder("node/replica");
}

bool may_include(std::string_view path, std::string_view header) {
  if (path.starts_with("tests/")) return true;
  // Only the implementations of Repository and its parts may use its components.
  if (header.starts_with("crdt/repository/components/") &&
      !path.starts_with("crdt/repository/components/")) {
    return path.starts_with("crdt/repository/") && path.ends_with(".cc");
  }
  if (path.starts_with("slack/") && header.starts_with("gossip/")) return false;
  // The order keeps Slack's wire formats out of the domain and the features. This is the reverse.
  if (path.starts_with("slack/workspace/") && header.starts_with("slack/features/")) return false;
  const bool between_features = !feature_of(path).empty() && !feature_of(header).empty();
  if (between_features && feature_of(path) != feature_of(header)) return false;
  if (between_features && header.ends_with("/scope.h")) return true;
  // The server reaches features only through their manifests.
  if (path.starts_with("node/") && !feature_of(header).empty()) {
    return position_of_file(path) > position_of_folder("node/server");
  }
  if (path.starts_with("node/") && header.starts_with("slack/fake/")) {
    return path.starts_with("node/demo/") || path.starts_with("node/bench/");
  }
  // The simulator replaces the node's I/O. Only its disks may use the real store, and only its
  // program may start processes. A scenario also needs its interpreter, files, time zones and date.
  if (path.starts_with("simulation/") && header.starts_with("node/")) {
    const bool runs_scenarios =
        path.starts_with("simulation/scenario/") || path.starts_with("simulation/rehearsal/") ||
        path == "simulation/long_run/site/several_peers.cc" ||
        path == "simulation/cli/scenarios.cc" || path == "simulation/cli/rehearse.cc";
    for (const char* folder : {"node/os/", "node/demo/language/", "node/demo/interpreter/"}) {
      if (runs_scenarios && header.starts_with(folder)) return true;
    }
    return header == "node/cli/common/blocks_text.h" || header == "node/cli/common/progress.h" ||
           position_of_file(header) <= position_of_folder("node/engine") ||
           (path.starts_with("simulation/disk/") && header.starts_with("node/disk/")) ||
           (path.starts_with("simulation/cli/") && header.starts_with("node/process/"));
  }
  return position_of_file(header) <= position_of_file(path);
}

}  // namespace tests
