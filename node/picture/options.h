// The settings of a PictureService.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>

#include "node/net/slack_api_config.h"
#include "node/net/web_request.h"

namespace node {

struct PictureOptions {
  // Must call `done` exactly once, on the loop.
  using S3Download = std::function<void(const std::string& url, std::size_t bytes_max,
                                        std::function<void(WebResult)> done)>;

  SlackApiConfig slack;  // Its proxy is used for all downloads except those from S3.
  bool allow_private_addresses = false;
  S3Download s3_download;                                // Empty if S3 is not configured.
  std::function<void(double milliseconds)> on_download;  // After each successful one. Optional.

  std::string ca_file;  // Replaces the system's certificate authorities.
  // The default stays valid after a package upgrade has replaced the file on disk.
  std::string worker_program = "/proc/self/exe";
  std::chrono::milliseconds download_timeout{30'000};  // Includes redirects.
  std::chrono::milliseconds convert_timeout{30'000};
};

}  // namespace node
