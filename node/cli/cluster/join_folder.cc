#include "node/cli/cluster/join_folder.h"

#include <filesystem>

#include "node/os/privileges.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

constexpr const char* kJoiningMarker = "joining";
constexpr const char* kKey = "identity.key";

bool path_exists(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

}  // namespace

void JoinFolder::remove(const char* name) const {
  std::error_code ignored;
  std::filesystem::remove(path(name), ignored);
}

crdt::Result<gossip::PrivateKey> JoinFolder::open() {
  made_dir_ = !path_exists(dir_);
  if (const auto entered = make_dir_and_drop_privileges(dir_); !entered) return entered.error();
  if (const auto writable = require_writable(dir_); !writable) return writable.error();
  const bool begun = path_exists(path(kJoiningMarker)) && !path_exists(path("config.json"));
  if (!begun) {
    if (const auto free = refuse_existing(dir_); !free) return free.error();
  }
  made_key_ = !path_exists(path(kKey));
  opened_ = true;
  if (!begun) {
    const auto marked = write_new_file(path(kJoiningMarker),
                                       "muster join was interrupted; run it again to continue\n");
    if (!marked) return marked.error();
    made_marker_ = true;
  }
  auto key = load_or_create_identity(dir_);
  if (!key) made_key_ = false;  // Any file at that path was not created by this join.
  return key;
}

crdt::Result<void> JoinFolder::finish(const NodeFiles& files) {
  for (const char* name : {"membership", "cluster-secret"}) remove(name);
  if (const auto written = write_files(files); !written) return written;
  remove(kJoiningMarker);
  return {};
}

JoinFolder::~JoinFolder() {
  if (!opened_ || kept_) return;
  if (made_key_) remove(kKey);
  if (made_key_ || made_marker_) remove(kJoiningMarker);
  std::error_code ignored;
  if (made_dir_) std::filesystem::remove(dir_, ignored);  // Only if it is empty.
}

}  // namespace node::cli
