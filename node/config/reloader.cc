#include "node/config/reloader.h"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <utility>

#include "node/admin/settings/own.h"
#include "node/config/cluster_settings.h"
#include "node/config/keys.h"
#include "node/config/source.h"

namespace node {

ConfigReloader::ConfigReloader(Config running, Log& log, Apply apply)
    : running_(std::move(running)), log_(log), apply_(std::move(apply)), status_{running_.file} {}

void ConfigReloader::start_with(SettingForms shared) {
  shared_ = std::move(shared);
  if (!running_.source) return;
  running_ = plan_update(running_, with_cluster_settings(running_, shared_)).config;
}

void ConfigReloader::share(SettingForms shared,
                           const std::map<std::string, std::string>& unstored) {
  if (shared == shared_ && unstored == unstored_) return;
  shared_ = std::move(shared);
  unstored_ = unstored;
  awaits_files_ = status_.error.empty() && running_.source && running_.source->inputs.changed();
  if (awaits_files_) {
    settled_ = false;
  } else {
    adopt_shared();
  }
}

void ConfigReloader::adopt_shared() {
  if (const auto adopted = adopt(running_, true); !adopted) {
    log_.write(Level::kError, "cannot apply the cluster's settings: " + adopted.error().message);
    settled_ = false;
  }
}

void ConfigReloader::poll() {
  const bool retry = !status_.error.empty() && ++polls_since_load_ >= kPollsPerRetry;
  if (settled_ && !retry && !latest_.changed()) return;
  polls_since_load_ = 0;
  ConfigInputs inputs;
  const auto loaded = load_config(running_.file, inputs);
  settled_ = std::exchange(latest_, inputs) == inputs;
  if (!settled_) return;

  const crdt::Result<void> adopted =
      loaded ? adopt(*loaded, inputs != running_.source->inputs) : loaded.error();
  if (std::exchange(awaits_files_, false) && !adopted) adopt_shared();
  const std::string error = adopted ? "" : adopted.error().message;
  if (std::exchange(status_.error, error) == error) return;
  if (adopted) return log_.announce("the configuration is valid again");
  log_.write(Level::kError, "cannot reload the configuration, so the old settings stay: " + error);
}

// `has_changed` says that OwnSettings may differ, even if no key does.
crdt::Result<void> ConfigReloader::adopt(const Config& file, bool has_changed) {
  ConfigUpdate update = plan_update(running_, with_cluster_settings(file, shared_));
  update.config.replica.app.of<OwnSettings>().unstored = unstored_;
  if (has_changed || !update.adopted.empty()) {
    if (const auto applied = apply_(update.config); !applied) return applied;
  }
  if (!update.adopted.empty()) {
    ++status_.reloads;
    log_.announce("reloaded the configuration: " + boost::join(update.adopted, ", "));
  }
  if (!update.restart_needed.empty() && update.restart_needed != status_.restart_needed) {
    log_.write(Level::kWarning,
               "these changed keys need a restart: " + boost::join(update.restart_needed, ", "));
  }
  for (const std::string& warning : update.config.warnings) {
    if (!std::ranges::contains(running_.warnings, warning)) log_.write(Level::kWarning, warning);
  }
  status_.restart_needed = std::move(update.restart_needed);
  running_ = std::move(update.config);
  return {};
}

}  // namespace node
