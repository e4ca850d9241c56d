// A peer's directory as `muster setup` reads and changes it. Every write replaces one file
// atomically. setup.json keeps the answers that config.json cannot hold yet.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "crdt/base/result.h"
#include "node/cli/setup/credentials.h"

namespace node::cli {

class SetupDir {
 public:
  // Drops root privileges to the owner of `dir`. REQUIRES that config.json exists.
  [[nodiscard]] static crdt::Result<SetupDir> open(const std::string& dir);

  [[nodiscard]] const std::string& path() const { return dir_; }
  [[nodiscard]] std::string config_file() const { return dir_ + "/config.json"; }

  // Returns the string at a place such as "/slack/listen", or an empty string.
  [[nodiscard]] std::string setting(const std::string& place) const;
  // Changes a key of the `slack` section until save_config(). An empty value removes the key.
  void set_slack(const std::string& key, const std::string& value);
  // Does the same for any place.
  void set(const std::string& place, nlohmann::ordered_json value);
  [[nodiscard]] bool has_slack() const { return config_["slack"].value("enabled", true); }
  [[nodiscard]] bool has_provider() const;
  [[nodiscard]] crdt::Result<void> save_config();

  [[nodiscard]] std::string answer(const std::string& question) const;
  [[nodiscard]] crdt::Result<void> save_answer(const std::string& question,
                                               const std::string& value);

  // The environment variable from which the peer reads the credential, or an empty string.
  [[nodiscard]] std::string variable_of(Credential credential) const;
  [[nodiscard]] std::string file_of(Credential credential) const;
  // The text of that file. Empty if it does not exist.
  [[nodiscard]] crdt::Result<std::string> stored(Credential credential) const;
  [[nodiscard]] crdt::Result<void> store(Credential credential, const std::string& value) const;
  // Makes the configuration name the credential's file, unless it names a file or a variable.
  void configure(Credential credential);

 private:
  SetupDir() = default;

  std::string dir_;
  std::string original_;  // Of a config.json that saving converts to JSON in UTF-8.
  nlohmann::ordered_json config_;
  nlohmann::ordered_json saved_config_;
  nlohmann::json answers_ = nlohmann::json::object();
};

}  // namespace node::cli
