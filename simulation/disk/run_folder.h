// A temporary folder for the files of a run's nodes, under /dev/shm if that is writable.
//
// Its name has the process id, so a process can have only one at a time. The destructor removes it.
// If the process dies, its parent must call remove(). The constructor throws std::runtime_error if
// it cannot create the folder.
#pragma once

#include <sys/types.h>

#include <string>

namespace simulation {

class RunFolder {
 public:
  RunFolder();
  ~RunFolder();

  RunFolder(const RunFolder&) = delete;
  RunFolder& operator=(const RunFolder&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }

  // Removes the folder of a process that has ended, if there is one.
  static void remove(pid_t process);

 private:
  std::string path_;
};

}  // namespace simulation
