// Polls a followed users.json: gets the file unless its ETag is unchanged, finds its workspace and
// lists its pictures.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "slack/workspace/feature/workspaces.h"
#include "slack/workspace/persona/follow/picture_index.h"

namespace slack::persona {

// Create it with std::make_shared. Its destruction abandons a poll.
class FileReader : public std::enable_shared_from_this<FileReader> {
 public:
  // The file is parsed on the event loop. This is about 30,000 pairs with pictures.
  static constexpr std::size_t kFileBytesMax = 4'000'000;
  static constexpr int kPagesMax = 500;  // Per poll.

  // Takes whether the file, its workspace or a picture differs from the last successful poll.
  using OnPolled = std::function<void(const crdt::Result<bool>& changed)>;

  FileReader(FeatureContext& context, Workspaces& workspaces, FollowSource source)
      : context_(context), workspaces_(workspaces), source_(std::move(source)) {}

  // REQUIRES that the previous poll has ended.
  void poll(OnPolled done);

  // These are valid from a successful poll to the start of the next one.
  [[nodiscard]] const UsersFile& file() const { return file_.value(); }
  [[nodiscard]] const PictureIndex& pictures() const { return *pictures_; }
  [[nodiscard]] const std::string& team() const { return team_; }
  [[nodiscard]] const std::string& etag() const { return etag_; }

 private:
  // Returns a callback that runs `step` if the reader still exists.
  template <class Argument>
  [[nodiscard]] auto then(void (FileReader::*step)(const Argument&)) {
    return [weak = weak_from_this(), step](const Argument& argument) {
      if (const auto self = weak.lock()) (self.get()->*step)(argument);
    };
  }

  void on_file(const HttpResult& result);
  void on_team(const std::string& team);
  void on_team_checked(const crdt::Result<void>& allowed);
  void list_pictures();
  void on_page(const HttpResult& page);

  FeatureContext& context_;
  Workspaces& workspaces_;
  const FollowSource source_;
  OnPolled done_;
  std::string etag_;  // Of `file_`, also if that is an error.
  crdt::Result<UsersFile> file_ = crdt::Error("the file was not read");
  std::optional<PictureIndex> pictures_;
  std::string team_;
  bool changed_ = false;
  int pages_ = 0;
};

}  // namespace slack::persona
