#include "slack/fake/core/files.h"

#include <utility>

namespace slack::fake {

std::string Files::put(const std::string& path, HostedFile file) {
  files_.emplace(path, std::move(file));
  return setup_.base_url + path;
}

const HostedFile* Files::find(std::string_view url) const {
  if (url.starts_with(setup_.base_url)) url.remove_prefix(setup_.base_url.size());
  const auto found = files_.find(url.substr(0, url.find('?')));
  return found == files_.end() ? nullptr : &found->second;
}

}  // namespace slack::fake
