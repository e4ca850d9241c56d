#include "node/cli/common/store_place.h"

#include <CLI/CLI.hpp>
#include <filesystem>

#include "node/cli/common/default_config.h"
#include "node/os/rights.h"

namespace node::cli {
namespace {

// The folder that `muster init` made is easily taken for the data_dir in it.
crdt::Result<StorePlace> place_at(const std::string& data_dir) {
  const std::string config = data_dir + "/config.json";
  std::error_code unknown;
  if (std::filesystem::exists(config, unknown) &&
      !std::filesystem::exists(data_dir + "/data.mdb", unknown)) {
    return crdt::Error(data_dir + " contains a peer's configuration, not its store; use --config " +
                       config);
  }
  return StorePlace{data_dir, {}, {}, {}};
}

}  // namespace

void add_place_options(CLI::App& command, PlaceOptions& options) {
  CLI::Option* config = command.add_option("--config", options.config, kConfigOptionHelp);
  const CLI::Option* data =
      command.add_option("--data", options.data, kDataOptionHelp)->excludes(config);
  command.parse_complete_callback([&options, config, data] {
    if (config->empty() && data->empty()) options.config = require_default_config();
  });
}

crdt::Result<StorePlace> enter_place(const PlaceOptions& options) {
  const std::string& named = options.config.empty() ? options.data : options.config;
  if (named.empty()) return crdt::Error("the path of --config or --data is empty");
  enter(named);
  if (options.config.empty()) return place_at(options.data);
  auto place = store_place_in(options.config);
  if (place) enter(place->data_dir);
  return place;
}

}  // namespace node::cli
