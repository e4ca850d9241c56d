// The part of `muster setup` that is about paging: a first provider, the console's address, and a
// link to sign in.
#pragma once

#include <CLI/CLI.hpp>
#include <ostream>
#include <string>

#include "node/cli/setup/setup_dir.h"

namespace node::cli {

// An empty value was not given.
struct PagingRequest {
  std::string console_url;
  std::string smtp_url;
  std::string smtp_from;
  std::string smtp_user;
  std::string smtp_password_file;
  std::string smtp_password;  // Read from that file before root privileges are dropped.
  std::string ntfy_url;
  bool has_asked = false;  // A provider was chosen at the prompt.
};

void add_paging_options(CLI::App& command, PagingRequest& request);
// Changes the configuration until SetupDir::save_config(). If `asks`, it asks for what the request
// and the configuration leave open.
[[nodiscard]] crdt::Result<void> set_up_paging(PagingRequest request, bool asks, SetupDir& dir,
                                               std::ostream& out);
// Creates the peer's own tokens if they are missing.
[[nodiscard]] crdt::Result<std::string> first_sign_in_url(const SetupDir& dir);

// Returns the shared address, or else the site's, or else an empty string.
[[nodiscard]] std::string public_console_url(const SetupDir& dir);

}  // namespace node::cli
