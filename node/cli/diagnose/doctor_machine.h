// The checks of `muster doctor` that inspect the machine: files, the store, ports and limits.
// None of them changes anything. `config` is empty if it was not given or cannot be loaded.
#pragma once

#include <optional>
#include <string>

#include "node/cli/diagnose/doctor_report.h"
#include "node/config/config.h"

namespace node::cli {

// Checks permissions, the filesystem and the cluster secret, whether or not the peer is running.
void examine_files(const std::optional<Config>& config, const std::string& data_dir,
                   DoctorReport& report);

// Checks that the store opens and belongs to this peer. If the peer is stopped, also checks that
// its OAuth tokens decrypt.
void examine_store(const std::optional<Config>& config, const std::string& data_dir,
                   DoctorReport& report);

// Reports that the peer does not answer, and whatever would keep it from starting. `error` is why
// the request for its status failed. `data_dir` is empty if only an address was given.
void examine_stopped_peer(const std::optional<Config>& config, const std::string& data_dir,
                          const std::string& error, DoctorReport& report);

}  // namespace node::cli
