#include "slack/workspace/persona/follow/reader.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_file.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/workspace/persona/model/team_check.h"

namespace slack::persona {
namespace {

// A failed export often leaves "{}", which would remove every pair.
crdt::Result<UsersFile> parse_followed_file(std::string_view bytes) {
  auto file = parse_users_file(bytes, Sources::kFiles);
  if (!file || !file->users.empty()) return file;
  const nlohmann::json root = parse_edited_file(bytes).value();
  for (const auto& member : root.items()) {
    if (to_lower(trim_typed(member.key())) == "users") return file;
  }
  return crdt::Error(R"(the file lists no users; to remove all of them, write {"users": {}})");
}

}  // namespace

void FileReader::poll(OnPolled done) {
  done_ = std::move(done);
  context_.request(
      {.response_bytes_max = kFileBytesMax, .read = BucketRead{source_.bucket, source_.key, etag_}},
      then(&FileReader::on_file));
}

void FileReader::on_file(const HttpResult& result) {
  if (!result.error.empty()) return done_(crdt::Error(result.error));
  if (result.status == 200) {
    etag_ = result.objects.empty() ? "" : result.objects.front().etag;
    file_ = parse_followed_file(result.body);
    if (file_) pictures_.emplace(source_, *file_);
    changed_ = true;
  }
  if (!file_) return done_(file_.error());
  const std::string& team = source_.team.empty() ? file_->team : source_.team;
  if (!file_->team.empty() && file_->team != team) {
    return done_(crdt::Error("the file is for " + file_->team + ", not for " + team));
  }
  if (!team.empty()) return on_team(team);
  workspaces_.find_default(then(&FileReader::on_team));
}

void FileReader::on_team(const std::string& team) {
  if (team.empty()) {
    return done_(crdt::Error(R"(its workspace is unknown; add "team" to the file or to )" +
                             std::string(kFollowKey)));
  }
  changed_ = std::exchange(team_, team) != team || changed_;
  check_team(context_, workspaces_, team, then(&FileReader::on_team_checked));
}

void FileReader::on_team_checked(const crdt::Result<void>& allowed) {
  if (!allowed) return done_(allowed.error());
  pictures_->restart();
  pages_ = 0;
  list_pictures();
}

void FileReader::list_pictures() {
  constexpr std::size_t kPageBytesMax = 4 << 20;  // 1,000 keys of 1,024 bytes, with markup.
  auto read = pictures_->next_read();
  if (!read) {
    changed_ = pictures_->take_change() || changed_;
    return done_(std::exchange(changed_, false));
  }
  if (++pages_ > kPagesMax) {
    return done_(crdt::Error("its pictures are spread over more than " + std::to_string(kPagesMax) +
                             " pages of objects; move them to a folder of their own"));
  }
  context_.request({.response_bytes_max = kPageBytesMax, .read = std::move(read)},
                   then(&FileReader::on_page));
}

void FileReader::on_page(const HttpResult& page) {
  // A wrong bucket or a missing permission affects only the pictures in that bucket.
  const bool refused = page.status >= 300 && page.status <= 404;
  if (page.error.empty()) {
    pictures_->add(page);
  } else if (refused) {
    pictures_->refuse(page.error);
  } else {
    return done_(crdt::Error("cannot list its pictures: " + page.error));
  }
  list_pictures();
}

}  // namespace slack::persona
