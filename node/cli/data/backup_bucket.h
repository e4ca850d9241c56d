// How a command reaches the backups in S3, even if the cluster's settings are lost with its peers.
#pragma once

#include <memory>
#include <string>

#include "node/backup/s3/catalog.h"
#include "node/cli/common/command.h"
#include "node/config/backup_settings.h"

namespace node::cli {

struct BackupBucket {
  std::unique_ptr<BlockingS3Client> s3;
  S3Object location;
};

// Adds --bucket and its credentials. `given` outlives `command`. The secret is read during parsing,
// before privileges are dropped.
void add_bucket_options(CLI::App& command, GivenS3Settings& given);

// `config` is the path of a peer's configuration, or empty.
[[nodiscard]] crdt::Result<BackupBucket> open_backup_bucket(const std::string& location,
                                                            const std::string& config,
                                                            const AwsVariables& variables,
                                                            const GivenS3Settings& given);

}  // namespace node::cli
