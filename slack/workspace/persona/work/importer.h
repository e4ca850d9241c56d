// Fetches the pictures that pairs are waiting for, one per user at a time.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "slack/workspace/persona/work/turn.h"

namespace slack::persona {

class Importer {
 public:
  explicit Importer(Workbench& bench) : bench_(bench) {}

  void advance(const PersonaTurn& turn);

 private:
  struct Job {
    Account account;
    std::string emoji;
    PictureImport source;

    [[nodiscard]] std::string download_id() const;
  };

  void start(const Job& job);
  void download(const Job& job, const std::string& url);
  void download_current_photo(const Job& job);
  void finish(const Job& job, const PictureOutcome& outcome);
  [[nodiscard]] bool store(const Job& job, const PictureOutcome& outcome);

  Workbench& bench_;
  std::map<Account, Attempts> attempts_;
  // By download id: the hash of a recent download, or "" while it is running.
  std::map<std::string, std::string> downloads_;
};

}  // namespace slack::persona
