#include "node/cli/common/store_place.h"

#include <CLI/CLI.hpp>
#include <filesystem>

#include "node/os/rights.h"

namespace node::cli {
namespace {

// The folder that `muster init` made is easily taken for the data_dir in it.
crdt::Result<StorePlace> place_at(const std::string& data_dir) {
  const std::string config = data_dir + "/config.json";
  std::error_code unknown;
  if (std::filesystem::exists(config, unknown) &&
      !std::filesystem::exists(data_dir + "/data.mdb", unknown)) {
    return crdt::Error(
        data_dir + " holds a peer's configuration, and its store lies elsewhere: use --config " +
        config);
  }
  return StorePlace{data_dir, {}, {}, {}};
}

}  // namespace

void add_place_options(CLI::App& command, PlaceOptions& options) {
  CLI::Option_group* place = command.add_option_group("place", "Which peer");
  place->set_help_flag();  // The command has one.
  place->add_option("--config", options.config, "the peer's configuration, on its machine");
  place->add_option("--data", options.data, "its data_dir, without a configuration");
  place->require_option(1);
}

crdt::Result<StorePlace> enter_place(const PlaceOptions& options) {
  const std::string& named = options.config.empty() ? options.data : options.config;
  if (named.empty()) return crdt::Error("no peer is named: the path is empty");
  enter(named);
  if (options.config.empty()) return place_at(options.data);
  auto place = store_place_in(options.config);
  if (place) enter(place->data_dir);
  return place;
}

}  // namespace node::cli
