#include "node/cli/app/persona_export.h"

#include <csignal>
#include <iostream>

#include "node/cli/app/forked.h"
#include "node/cli/app/onboard_report.h"
#include "node/cli/app/persona_client.h"
#include "node/cli/app/spool.h"
#include "node/cli/app/users_folder.h"
#include "node/cli/common/progress.h"
#include "node/core/display_text.h"
#include "node/os/log.h"
#include "node/os/new_file.h"
#include "node/os/privileges.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

using nlohmann::json;
using PairsByPicture = std::map<std::string, std::vector<PairRef>>;  // By stored name.

// Also validates the peer's users.json, whose user ids become folder names.
crdt::Result<PairsByPicture> stored_pictures_in(std::string_view text) {
  const auto file = slack::persona::parse_users_file(text, slack::persona::Sources::kOperator);
  if (!file) return crdt::Error("the export is invalid: " + file.error().message);
  PairsByPicture pictures;
  for (const auto& [user, entry] : file->users) {
    for (const auto& [emoji, pair] : entry) {
      if (!pair.picture.starts_with(slack::persona::kStoredScheme)) continue;
      pictures[pair.picture].push_back({user, emoji});
    }
  }
  return pictures;
}

void print_exported(const std::string& path, const json& file, std::size_t pictures, bool as_json) {
  const std::size_t users = file.at("users").size();
  if (as_json) {
    std::cout << json{{"users", users}, {"pictures", pictures}}.dump() << "\n";
  } else {
    std::cout << "Exported " << plural(users, "user") << " and " << plural(pictures, "picture file")
              << " to " << escape_control(path) << ".\n";
  }
}

// Writes users.json to `spool`, then its pictures in the order of stored_pictures_in().
crdt::Result<void> download_personas(PersonaClient& client, Spool& spool) {
  const auto file = client.export_users(/*stored=*/true);
  if (!file) return file.error();
  const std::string text = file->dump();
  const auto pictures = stored_pictures_in(text);
  if (!pictures) return pictures.error();
  if (const auto written = spool.write(text); !written) return written.error();
  Progress progress("downloading pictures");
  std::size_t done = 0;
  for (const auto& [name, pairs] : *pictures) {
    const auto bytes = client.download(name);
    if (!bytes) return crdt::Error(pairs.front().describe(bytes.error().message));
    if (const auto written = spool.write(*bytes); !written) return written.error();
    progress.show(++done, pictures->size(), 0);
  }
  return {};
}

// Returns the number of files written, and points the pairs in `users` at them.
crdt::Result<std::size_t> write_picture_files(Spool& spool, const PairsByPicture& pictures,
                                              const std::filesystem::path& folder, json& users) {
  Progress progress("writing pictures");
  std::size_t done = 0;
  std::size_t files = 0;
  for (const auto& [name, pairs] : pictures) {
    const auto bytes = spool.read();
    if (!bytes) return bytes.error();
    const std::string file_name = picture_file_name(*bytes);
    for (const auto& [user, emoji] : pairs) {
      const auto path = std::filesystem::path(user) / file_name;
      users[user][emoji]["picture"] = path.string();
      if (path_exists(folder / path)) continue;  // Another pair of this user has the same picture.
      auto written = make_dir(folder / user);
      if (written) written = write_new_file(folder / path, *bytes);
      if (!written) return written.error();
      ++files;
    }
    progress.show(++done, pictures.size(), 0);
  }
  return files;
}

// users.json is written last, so an interrupted export cannot be mistaken for a complete one.
crdt::Result<void> write_users_folder(Spool& spool, const PersonaExport& options) {
  const std::filesystem::path folder = options.folder;
  const auto text = spool.read();
  if (!text) return text.error();
  const auto pictures = stored_pictures_in(*text);
  if (!pictures) return pictures.error();
  json file = json::parse(*text);
  const auto count = write_picture_files(spool, *pictures, folder, file["users"]);
  if (!count) return count.error();
  auto written = write_new_file(folder / kUsersFileName, file.dump(2) + "\n");
  if (written) print_exported(options.folder, file, *count, options.json);
  return written;
}

int export_persona_folder(const PersonaExport& options) {
  if (const auto made = make_dir(options.folder); !made) return failed(made.error(), kUnusable);
  if (std::error_code ignored; !std::filesystem::is_directory(options.folder, ignored) ||
                               !std::filesystem::is_empty(options.folder, ignored)) {
    return failed(crdt::Error(options.folder + " is not an empty folder"), kUnusable);
  }
  auto spool = Spool::create();
  if (!spool) return failed(spool.error());
  const int code = run_forked([&] {
    auto client = PersonaClient::open(options.admin, options.team);
    if (!client) return failed(client.error(), kUnusable);
    const auto downloaded = download_personas(*client, *spool);
    return downloaded ? kDone : failed(downloaded.error(), client->failure());
  });
  if (code != kDone) return code;
  become_owner_of(options.folder);
  spool->rewind();
  const auto written = write_users_folder(*spool, options);
  return written ? kDone : failed(written.error());
}

int export_persona_file(const PersonaExport& options) {
  NewFile out;
  if (options.file != "-") {
    if (const auto opened = out.open(options.file); !opened)
      return failed(opened.error(), kUnusable);
  }
  auto client = PersonaClient::open(options.admin, options.team);
  if (!client) return failed(client.error(), kUnusable);
  const auto file = client->export_users(/*stored=*/false);
  if (!file) return failed(file.error(), client->failure());
  const std::string text = file->dump(2) + "\n";
  if (options.file == "-") {
    std::cout << text;
    return kDone;
  }
  auto written = out.write(text);
  if (written) written = out.finish();
  if (!written) return failed(written.error());
  print_exported(options.file, *file, 0, options.json);
  return kDone;
}

}  // namespace

int export_personas(const PersonaExport& options) {
  std::signal(SIGXFSZ, SIG_IGN);
  return options.folder.empty() ? export_persona_file(options) : export_persona_folder(options);
}

}  // namespace node::cli
