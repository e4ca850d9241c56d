// A MinIO server on loopback with one bucket. Failures throw.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "node/process/child_process.h"
#include "tests/support/process.h"

namespace tests {

class Minio {
 public:
  static constexpr const char* kBucket = "archive";
  static constexpr const char* kKeyId = "muster";
  static constexpr const char* kSecret = "minio/test+secret";

  // Installs MinIO under the build folder if necessary. Returns the reason to skip the test if
  // there is neither MinIO nor micromamba, and otherwise an empty string.
  [[nodiscard]] static std::string install();

  Minio();  // REQUIRES install()

  // The port and the objects survive a restart.
  void kill() { process_->kill(); }
  void start();

  // With the host "localhost", the endpoint also supports virtual-host style.
  [[nodiscard]] std::string endpoint(const std::string& host = "127.0.0.1") const;

  // Writes the secret into a peer's folder, and returns its settings for this store.
  [[nodiscard]] nlohmann::json settings(const std::string& peer_dir) const;

  void put(const std::string& key, const std::string& body) const;
  // The contents of the objects under `prefix`, by key.
  [[nodiscard]] std::map<std::string, std::string> objects(const std::string& prefix) const;

 private:
  [[nodiscard]] std::string url(const std::string& key) const;

  TemporaryFolder folder_;
  std::uint16_t port_;
  std::optional<node::ChildProcess> process_;
};

}  // namespace tests
