// `muster manifest`: prints the manifest from which Slack creates the app.
#pragma once

#include <string>
#include <string_view>

#include "node/cli/common/command.h"
#include "slack/app_manifest.h"

namespace node::cli {

// Normalizes a URL like slack.public_url, because Slack compares the two redirect URLs.
[[nodiscard]] crdt::Result<std::string> parse_app_url(std::string_view text);

// Returns the link that opens Slack's "Create an app" page with the manifest filled in.
[[nodiscard]] std::string create_app_link(const slack::AppManifestOptions& options);

void add_manifest(CLI::App& app, Action& action);

}  // namespace node::cli
