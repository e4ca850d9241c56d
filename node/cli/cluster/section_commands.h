// What `muster settings` and `muster providers` have in common.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "node/admin/settings/sections.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/wait_options.h"

namespace node::cli {

struct SectionOptions {
  AdminOptions admin;
  WaitOptions wait;
  std::string name;
  std::vector<std::string> words;
  nlohmann::json changes = nlohmann::json::object();  // What the words say.
  bool yes = false;
  bool json = false;
};

// Fills in `changes`. It reads secrets, so call it before the client drops privileges.
[[nodiscard]] crdt::Result<void> read_section_words(const ConfigSection& section,
                                                    SectionOptions& options);

// Sends `changes`, or with `removes` a removal, and returns the response. If the peer wants the
// change confirmed, it asks at the terminal.
[[nodiscard]] crdt::Result<nlohmann::json> send_section_change(const SectionOptions& options,
                                                               AdminClient& client,
                                                               const std::string& target,
                                                               bool removes);

// Prints the response to a change, unless it is wanted as JSON, and warns of its surprises.
void print_section_change(const SectionOptions& options, const nlohmann::json& answer);

// Prints the member `heading` + "s" of the response to GET `path`. Returns the exit code.
[[nodiscard]] int list_sections(const SectionOptions& options, AdminClient& client,
                                std::string_view path, const std::string& heading);

}  // namespace node::cli
