// The configuration file. Parsing yields a configuration, or a one-sentence error with the path.
#include <sys/mman.h>
#include <unistd.h>
#include <nlohmann/json.hpp>

#include "node/config/config.h"
#include "node/config/file_edit.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(config) {
  if (const auto value = slack::parse_edited_file(bytes)) {
    CHECK(slack::parse_json(slack::json_text(*value)).has_value());
    nlohmann::json wanted = *value;
    if (wanted.is_structured() && !wanted.empty()) wanted.erase(wanted.begin());
    if (const auto reduced = node::reduce_config_text(bytes, wanted))
      CHECK(slack::parse_edited_file(*reduced).value() == wanted);
  }
  const int file = ::memfd_create("config", MFD_CLOEXEC);
  CHECK(file >= 0);
  CHECK(::write(file, bytes.data(), bytes.size()) == static_cast<ssize_t>(bytes.size()));
  const std::string path = "/proc/self/fd/" + std::to_string(file);
  const auto config = node::load_config(path);
  if (!config) {
    CHECK(config.error().message.contains(path));
    CHECK(!config.error().message.contains('\n'));
  }
  static_cast<void>(node::read_store_location(path));
  ::close(file);
}
