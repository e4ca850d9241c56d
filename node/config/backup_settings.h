// The settings that `muster backup` and `muster restore` need beyond the location of the store.
//
// Unlike load_config(), these functions work when the peer's other files are missing.
#pragma once

#include <map>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/protocol/config.h"
#include "node/core/s3_config.h"

namespace node {

// The values of the standard AWS_* variables that are set and not blank, by name.
using AwsVariables = std::map<std::string, std::string, std::less<>>;

// Call this before dropping privileges, which clears the environment.
[[nodiscard]] AwsVariables read_aws_variables();

// S3 settings from a command line.
struct GivenS3Settings {
  std::map<std::string, std::string> texts;  // By their keys in the `s3` section.
  std::string secret;
  bool instance_profile = false;

  bool operator==(const GivenS3Settings&) const = default;
};

// Takes each setting from `given`, or else from the configuration at `path`, which may be empty, or
// else from the variables.
[[nodiscard]] crdt::Result<S3Config> load_given_s3_access(const std::string& path,
                                                          const AwsVariables& variables,
                                                          const GivenS3Settings& given);

// Uses the `s3` section of the configuration at `path`. The variables supply the keys if that
// section's secret cannot be read, and all settings if `path` is empty or has no such section.
[[nodiscard]] crdt::Result<S3Config> load_s3_access(const std::string& path,
                                                    const AwsVariables& variables);

// Returns what opens sealed values: the cluster secret, if the configuration at `path` names one,
// and the identity and the membership file's records, if they can be read.
[[nodiscard]] crdt::Result<gossip::Config> load_sealing_keys(const std::string& path);

}  // namespace node
