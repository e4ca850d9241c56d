// The address of an S3-compatible store and the credentials for it.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "node/core/proxy.h"

namespace node {

struct AwsKeys {
  std::string id;
  std::string secret;
  std::string session_token{};  // Only temporary keys have one.

  bool operator==(const AwsKeys&) const = default;
};

struct AwsRole {
  std::string arn;           // Empty if the base keys are used directly.
  std::string sts_endpoint;  // A URL without a trailing slash.
  std::string session_name;  // Identifies the peer in the store's audit log.
  std::string external_id;   // Optional.
  std::chrono::seconds duration{3'600};
  std::string read_arn{};  // If set, it replaces `arn` for GET and HEAD requests.
};

struct S3BackupConfig {
  std::string bucket;                // Empty if none is configured.
  std::string folder;                // Holds one folder per peer. Ends with a slash.
  std::chrono::seconds interval{0};  // Zero if backups are not scheduled.
  std::uint64_t keep = 30;           // A month of daily backups, or over a day of hourly ones.
};

struct S3ExportConfig {
  std::string bucket;
  std::string prefix;  // Empty, or ends with a slash.
  std::string origin;  // "cluster/peer"
  std::chrono::seconds interval{3'600};
  bool has_logs = true;

  bool operator==(const S3ExportConfig&) const = default;
};

struct S3Config {
  std::string endpoint;  // A URL without a trailing slash.
  std::string region = "us-east-1";
  bool path_style = true;     // If false, the bucket is in the host name. See is_aws_host().
  std::string ca_file;        // Replaces the system's certificate authorities.
  std::string extra_ca_file;  // See TlsTrust::load().
  Proxy proxy;
  AwsKeys keys;
  AwsRole role;
  S3BackupConfig backup{};
  std::string metadata_endpoint{};  // If set, the EC2 instance profile replaces `keys`.
};

}  // namespace node
