#include "node/cli/common/store_location.h"

#include <CLI/CLI.hpp>
#include <filesystem>

#include "node/cli/common/default_config.h"
#include "node/os/privileges.h"

namespace node::cli {
namespace {

// Users easily confuse the folder from `muster init` with the data_dir inside it.
crdt::Result<StoreLocation> store_location_at(const std::string& data_dir) {
  const std::string config = data_dir + "/config.json";
  std::error_code unknown;
  if (std::filesystem::exists(config, unknown) &&
      !std::filesystem::exists(data_dir + "/data.mdb", unknown)) {
    return crdt::Error(data_dir + " contains a peer's configuration, not its store; use --config " +
                       config);
  }
  return StoreLocation{data_dir, {}, {}, {}};
}

}  // namespace

void add_store_location_options(CLI::App& command, StoreLocationOptions& options) {
  CLI::Option* config = command.add_option("--config", options.config, kConfigOptionHelp);
  const CLI::Option* data =
      command.add_option("--data", options.data, kDataOptionHelp)->excludes(config);
  command.parse_complete_callback([&options, config, data] {
    if (config->empty() && data->empty()) options.config = require_default_config();
  });
}

crdt::Result<StoreLocation> enter_store_location(const StoreLocationOptions& options) {
  const std::string& named = options.config.empty() ? options.data : options.config;
  if (named.empty()) return crdt::Error("the path of --config or --data is empty");
  drop_privileges_for(named);
  if (options.config.empty()) return store_location_at(options.data);
  auto place = read_store_location(options.config);
  if (place) drop_privileges_for(place->data_dir);
  return place;
}

}  // namespace node::cli
