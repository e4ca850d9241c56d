// The rules between the settings of the larger sections, whose rows have been read before. Each
// loader reports errors through its reader and defers reading secrets to `files`.
#pragma once

#include <string>
#include <string_view>

#include "node/admin/settings/rows.h"
#include "node/config/config.h"
#include "node/config/files.h"
#include "slack/base/json/value_reader.h"

namespace node {

// Calls slack::read_section() for a section of a file.
void read_rows(const ConfigSection& section, slack::ValueReader& value, ConfigFiles& files,
               const slack::SettingOwners& owners);

// Reads a required "host:port".
[[nodiscard]] std::string read_address(slack::ValueReader& section, std::string_view key);

// It must come before the sections that can have a proxy of their own.
void load_network_section(slack::ValueReader section, ConfigFiles& files, Config& config);
// Reads the "proxy" of such a section. Without one, the network's applies.
void load_proxy(slack::ValueReader& section, ConfigFiles& files, const Config& config,
                Proxy& proxy);

void load_slack_section(slack::ValueReader section, ConfigFiles& files, Config& config);
// The error for Config::lacks_slack_secret, if the cluster cannot supply one.
[[nodiscard]] crdt::Error missing_slack_secret();

// REQUIRES the peer's name and the slack section.
void load_peers_section(slack::ValueReader section, ConfigFiles& files, Config& config);

// Also reads the rows. A section with only ca_file and proxy leaves S3 off. REQUIRES the names of
// the peer and the cluster.
void load_s3_section(slack::ValueReader section, ConfigFiles& files, Config& config);

}  // namespace node
