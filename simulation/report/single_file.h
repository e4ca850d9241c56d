// Packs a web page, its style sheets, its images and its JavaScript modules into one HTML file.
//
// The input is the project's own source code, so a reference to a missing file fails a CHECK.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>

#include "node/web/embedded.h"

namespace simulation {

class WebFiles {
 public:
  // `folder` is relative to the repository root. `files` must outlive this object.
  void add(const std::string& folder, std::span<const node::EmbeddedFile> files);

  // Returns the page at `path` with a data URL in each `href` and `src` attribute. The modules that
  // its scripts import go into the page's `<script type="importmap">`, which must exist and be
  // empty. Only static imports of the form `import ... from "PATH";` are followed.
  [[nodiscard]] std::string single_file(const std::string& path) const;

 private:
  using ImportMap = std::map<std::string, std::string>;  // Data URLs by path.

  [[nodiscard]] const node::EmbeddedFile& at(const std::string& path) const;
  [[nodiscard]] std::string data_url(const std::string& path, ImportMap& imports) const;
  [[nodiscard]] std::string link_module(const std::string& path, ImportMap& imports) const;

  std::map<std::string, node::EmbeddedFile> files_;  // By path from the repository root.
};

// Inserts `text` after the first `marker` in `page`. REQUIRES that `page` contains `marker`.
void insert_after(std::string& page, std::string_view marker, std::string_view text);

}  // namespace simulation
