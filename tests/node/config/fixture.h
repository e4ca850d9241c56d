// A valid configuration in a temporary folder, for tests to alter and load.
#pragma once

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "node/config/config.h"
#include "tests/support/process.h"

namespace tests {

inline gossip::PrivateKey key_number(std::uint8_t number) {
  gossip::PrivateKey key;
  key.bytes.fill(number);
  return key;
}

inline std::string public_hex(std::uint8_t number) {
  return gossip::to_hex(gossip::public_key_of(key_number(number)));
}

class ConfigTest : public testing::Test {
 protected:
  using json = nlohmann::json;

  ConfigTest() {
    write("identity.key", gossip::exposed_hex(key_number(1)) + "\n");
    write("secret", "shhh\n");
    config_json = {
        {"name", "a"},
        {"letter", "a"},
        {"data_dir", "store"},
        {"identity_file", "identity.key"},
        {"slack", {{"listen", "127.0.0.1:8080"}, {"signing_secret_file", "secret"}}},
        {"admin", {{"listen", "127.0.0.1:8081"}}},
        {"peers",
         {{"listen", "[::1]:7100"},
          {"cluster", "demo"},
          {"list", {{{"name", "b"}, {"address", "b:7100"}, {"public_key", public_hex(2)}}}}}}};
  }

  std::string path(const std::string& name) const { return (folder.path() / name).string(); }

  void write(const std::string& name, const std::string& text) const {
    std::ofstream(path(name)) << text;
    ::chmod(path(name).c_str(), 0600);
  }

  crdt::Result<node::Config> load() {
    write("config.json", config_json.dump());
    return node::load_config(path("config.json"));
  }

  std::string refusal() {
    const auto loaded = load();
    EXPECT_FALSE(loaded) << config_json.dump(2);
    return loaded ? "" : loaded.error().message;
  }

  // Returns the error of loading with one value changed. `where` is a JSON pointer.
  std::string refusal_of(const char* where, const json& value) {
    const json before = config_json;
    config_json[json::json_pointer(where)] = value;
    std::string message = refusal();
    config_json = before;
    return message;
  }

  TemporaryFolder folder;
  json config_json;
};

}  // namespace tests
