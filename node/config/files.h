// The files and environment variables that a configuration refers to.
//
// They are read in a second pass, so that errors in the configuration itself are reported first.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/config/config.h"
#include "node/config/setting_places.h"
#include "slack/base/json/value_reader.h"

namespace node {

// The location of a secret. At most one of `file`, `variable` and `shared` is set.
struct SecretSource {
  std::string key{};  // The setting, such as "slack.bot_token_file".
  std::string file{};
  std::string variable{};
  std::string shared{};  // The secret itself, from the cluster.

  [[nodiscard]] bool is_set() const {
    return !file.empty() || !variable.empty() || !shared.empty();
  }
  [[nodiscard]] std::string name() const {
    if (!shared.empty()) return "the value";
    return file.empty() ? "the variable " + variable : file;
  }
  // Explains why the source yielded no secret.
  [[nodiscard]] std::string absence() const;
};

[[nodiscard]] bool is_missing_file(const std::string& path);

class ConfigFiles {
 public:
  // Reports errors to `root`, warnings to `config`, and the files that it reads to `inputs`.
  ConfigFiles(std::filesystem::path folder, slack::ValueReader& root, Config& config,
              ConfigInputs& inputs, SecretValues shared = {})
      : folder_(std::move(folder)),
        root_(root),
        config_(config),
        inputs_(inputs),
        shared_(std::move(shared)) {}

  // The secrets that have been read.
  [[nodiscard]] const SecretValues& secrets() const { return secrets_; }

  // Resolves a path against the configuration's folder. An empty path stays empty.
  [[nodiscard]] std::string path(const std::string& text) const;

  // Reads the settings `name`_file and `name`_env, which exclude each other.
  [[nodiscard]] SecretSource source(slack::ValueReader& section, const std::string& name) const;

  // Returns the secret without padding. `hint` is appended to the error for a missing file.
  [[nodiscard]] std::string read(const SecretSource& source, std::string_view hint = {});
  // Like read(), but an unset source or a missing file yields an empty secret.
  [[nodiscard]] std::string read_optional(const SecretSource& source);
  // Like read(), but an empty secret is an error too.
  [[nodiscard]] std::string require(const SecretSource& source, std::string_view hint = {});
  // Like require(), but the secret must be a single line.
  [[nodiscard]] std::string require_line(const SecretSource& source, std::string_view hint = {});

  // Fails unless `secret` is a single line without control characters.
  void check_line(const SecretSource& source, std::string_view secret);

  // Lets a joining peer give the secret's file the same name.
  void note_file_name(const SecretSource& source, std::string_view secret);

  // Makes the contents of a file that is read elsewhere part of the value of `key`.
  void watch(std::string_view key, const std::string& file);

  void fail(std::string_view key, const std::string& what) { root_.fail(key, what); }

  // Adds a step to the second pass. The steps run in order until one fails.
  void defer(std::function<void()> step) { deferred_.push_back(std::move(step)); }
  void run_deferred();

 private:
  [[nodiscard]] std::string clean(const SecretSource& source, std::string_view text);
  void record_contents(std::string_view key, std::string_view text);

  std::filesystem::path folder_;
  slack::ValueReader& root_;
  Config& config_;
  ConfigInputs& inputs_;
  SecretValues shared_;
  SecretValues secrets_;
  std::vector<std::function<void()>> deferred_;
};

}  // namespace node
