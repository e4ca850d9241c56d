// Decides, without I/O, whether and how the URL of a picture may be requested.
#pragma once

#include <string>

#include "crdt/base/result.h"
#include "node/picture/options.h"
#include "slack/workspace/feature/picture.h"

namespace node {

inline constexpr const char* kPrivateAddressRefused =
    "the URL leads to a private address, and personas.allow_private_addresses is off";

struct PictureRoute {
  std::string url;             // Absolute and normalized.
  std::string server;          // "scheme://host:port".
  bool first_server = false;   // No redirect has led to another server.
  bool check_address = false;  // The connection must go to a public address.
  bool send_token = false;
};

// For a redirect, `url` is its Location header and `previous` is the route that returned it. An
// error does not quote the URL.
[[nodiscard]] crdt::Result<PictureRoute> route_picture(const PictureOptions& options,
                                                       slack::PictureOrigin origin,
                                                       const std::string& url,
                                                       const PictureRoute* previous = nullptr);

}  // namespace node
