// The avatars and private files that the fake Slack serves. A URL never changes its content.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "slack/fake/core/setup.h"

namespace slack::fake {

struct HostedFile {
  std::string bytes;
  bool is_private = false;  // Downloading needs a token with the scope files:read.
};

class Files {
 public:
  explicit Files(const SlackSetup& setup) : setup_(setup) {}

  // Returns the file's URL. `path` starts with a slash.
  std::string put(const std::string& path, HostedFile file);

  // Accepts a URL or its path, and ignores a query. Returns nullptr if there is no such file.
  [[nodiscard]] const HostedFile* find(std::string_view url) const;

 private:
  const SlackSetup& setup_;
  std::map<std::string, HostedFile, std::less<>> files_;
};

}  // namespace slack::fake
