// Loaders for the larger sections of the configuration file. Each reports errors through its reader
// and defers reading secrets to `files`.
#pragma once

#include <vector>

#include "node/config/config.h"
#include "node/config/files.h"
#include "node/config/reader.h"

namespace node {

void load_slack_section(ConfigReader section, ConfigFiles& files, Config& config);

// REQUIRES the peer's name and the slack section.
void load_peers_section(ConfigReader section, ConfigFiles& files, Config& config);

// REQUIRES the names of the peer and the cluster.
void load_s3_section(ConfigReader section, ConfigFiles& files, Config& config);

// `list` holds the items of the key "webhooks".
void load_webhooks(std::vector<ConfigReader> list, ConfigFiles& files, Config& config);

}  // namespace node
