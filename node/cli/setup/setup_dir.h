// A peer's directory as `muster setup` reads and changes it. Every write replaces one file
// atomically. setup.json keeps the answers that config.json cannot hold yet.
//
// A setting that the cluster can store goes there (node/config/pending_settings.h), unless
// config.json has it already.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "crdt/base/result.h"
#include "node/admin/settings/sections.h"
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
  // Does the same for any place. Null removes the key.
  void set(const std::string& place, nlohmann::ordered_json value);
  [[nodiscard]] bool has_slack() const;
  // Whether the cluster has, or is to get, the setting at a place such as "/slack/bot_token".
  [[nodiscard]] bool shares(const std::string& place) const;
  [[nodiscard]] bool has_provider() const;
  [[nodiscard]] crdt::Result<void> save_config();

  [[nodiscard]] std::string answer(const std::string& question) const;
  [[nodiscard]] crdt::Result<void> save_answer(const std::string& question,
                                               const std::string& value);

  // The environment variable from which the peer reads the credential, or an empty string.
  [[nodiscard]] std::string variable_of(Credential credential) const;
  [[nodiscard]] std::string file_of(Credential credential) const;
  // Whether the file or the cluster has a setting for it.
  [[nodiscard]] bool is_configured(Credential credential) const;
  // The text of that file, or the value for the cluster. Empty if there is none.
  [[nodiscard]] crdt::Result<std::string> stored(Credential credential) const;
  [[nodiscard]] crdt::Result<void> store(Credential credential, const std::string& value);
  // Gives the stored credential to the cluster. Or else makes the configuration name its file,
  // unless it names a file or a variable.
  void configure(Credential credential);

 private:
  SetupDir() = default;

  [[nodiscard]] bool file_has(const ConfigSection& section, const Setting& key) const;
  [[nodiscard]] nlohmann::json value_at(const std::string& place) const;
  [[nodiscard]] crdt::Result<void> check_shared() const;
  [[nodiscard]] crdt::Result<void> save_shared();

  std::string dir_;
  std::string data_dir_;
  SettingForms shared_;
  SettingForms changes_;           // To shared_. Null removes a key.
  bool has_secret_files_ = false;  // Someone has put one of Slack's secrets into the directory.
  std::string original_;           // Of a config.json that saving converts to JSON in UTF-8.
  nlohmann::ordered_json config_;
  nlohmann::ordered_json saved_config_;
  nlohmann::json answers_ = nlohmann::json::object();
};

}  // namespace node::cli
