// `muster config watch`: prints shared keys, then their changes.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <utility>
#include "node/cli/common/stream_client.h"
#include "node/cli/data/commands.h"
#include "node/cli/data/config_text.h"
#include "node/cli/data/watch_filter.h"
#include "node/feed/feed.h"
#include "slack/base/text/form.h"

namespace node::cli {
namespace {

struct WatchOptions {
  AdminOptions admin;
  std::string prefix;
  bool json = false;
};

void print_watch_message(const WatchOptions& options, std::string_view event, nlohmann::json data) {
  if (options.json) {
    data["event"] = event;
    std::cout << slack::exact_json_text(data) << '\n';
  } else if (event == kSetMessage) {
    std::cout << event << '\t';
    print_config_line(data);
  } else if (event == kDeleteMessage) {
    std::cout << event << '\t' << escape_control(slack::string_at(data, "key")) << '\n';
  } else {
    std::cout << event << '\n';
  }
}

int watch_config(const WatchOptions& options) {
  WatchFilter filter;
  bool synced = false;
  const auto on_message = [&](std::string_view event, nlohmann::json data) {
    const bool is_change = event == kSetMessage || event == kDeleteMessage;
    if (is_change ? filter.admit(data) : event == kSyncedMessage && !std::exchange(synced, true)) {
      print_watch_message(options, event, std::move(data));
    }
  };
  return read_stream(options.admin, {"/watch?" + slack::form_encode("prefix", options.prefix),
                                     WatchFilter::kFirstId, true, on_message});
}

}  // namespace

void add_config_watch(CLI::App& config, Action& action) {
  auto options = std::make_shared<WatchOptions>();
  CLI::App* command = config.add_subcommand("watch", "Print keys and values, then every change");
  add_admin_options(*command, options->admin);
  command->add_option("prefix", options->prefix, "Only keys with this prefix");
  command->add_flag("--json", options->json, "Print one JSON object per line");
  command->footer(
      "Lines are \"set KEY VALUE\" or \"delete KEY\", separated by tabs. The line \"synced\" "
      "follows\n"
      "the current values.\n\n" +
      std::string(failover_help()) + "Example:\n  muster config watch oncall/");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return watch_config(*options); };
  });
}

}  // namespace node::cli
