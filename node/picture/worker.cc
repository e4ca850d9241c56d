#include "node/picture/worker.h"

#include <sched.h>
#include <seccomp.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <fstream>
#include <new>
#include <string>

#include "node/os/text_file.h"
#include "node/picture/convert.h"
#include "node/picture/decode.h"

namespace node {
namespace {

// A progressive CMYK JPEG of 64 megapixels takes 512 MB to decode.
constexpr rlim_t kWorkerMemoryBytesMax = 640 << 20;
constexpr rlim_t kWorkerCpuSecondsMax = 20;

#ifdef MUSTER_SANITIZE
constexpr bool kSanitizedBuild = true;
#else
constexpr bool kSanitizedBuild = false;
#endif

// Fails only if the process already has a stricter hard limit.
void limit_resource(int resource, const rlimit& limit) { ::setrlimit(resource, &limit); }

// The HEIC and AVIF decoders start threads, which share the filter and the limits of the process.
void allow_threads(scmp_filter_ctx filter) {
  for (const char* name : {"exit", "rseq", "rt_sigprocmask", "set_robust_list"}) {
    ::seccomp_rule_add(filter, SCMP_ACT_ALLOW, ::seccomp_syscall_resolve_name(name), 0);
  }
  const scmp_arg_cmp as_thread{0, SCMP_CMP_MASKED_EQ, CLONE_THREAD, CLONE_THREAD};
  ::seccomp_rule_add_array(filter, SCMP_ACT_ALLOW, SCMP_SYS(clone), 1, &as_thread);
  // A filter cannot read the flags of clone3. This error makes glibc fall back to clone.
  ::seccomp_rule_add(filter, SCMP_ACT_ERRNO(ENOSYS), SCMP_SYS(clone3), 0);
  const scmp_arg_cmp for_a_stack{2, SCMP_CMP_MASKED_EQ, PROT_EXEC, 0};
  ::seccomp_rule_add_array(filter, SCMP_ACT_ALLOW, SCMP_SYS(mprotect), 1, &for_a_stack);
}

// On a kernel without seccomp filters, only the resource limits apply.
void allow_only_computation() {
  const scmp_filter_ctx filter = ::seccomp_init(SCMP_ACT_ERRNO(EPERM));
  for (const char* name : {"brk", "mmap", "mmap2", "mremap", "munmap", "madvise", "futex",
                           "clock_gettime", "write", "exit_group"}) {
    ::seccomp_rule_add(filter, SCMP_ACT_ALLOW, ::seccomp_syscall_resolve_name(name), 0);
  }
  allow_threads(filter);
  ::seccomp_load(filter);
  ::seccomp_release(filter);
}

crdt::Result<std::string_view> map_standard_input() {
  struct stat info{};
  if (::fstat(STDIN_FILENO, &info) != 0 || !S_ISREG(info.st_mode)) {
    return crdt::Error("standard input is not a regular file");
  }
  if (info.st_size == 0) return std::string_view();
  const void* bytes = ::mmap(nullptr, info.st_size, PROT_READ, MAP_PRIVATE, STDIN_FILENO, 0);
  if (bytes == MAP_FAILED) return crdt::Error("standard input cannot be read");
  return std::string_view(static_cast<const char*>(bytes), info.st_size);
}

crdt::Result<slack::Picture> convert_standard_input() {
  const auto file = map_standard_input();
  if (!file) return file.error();
  load_picture_decoder(*file);
  confine_picture_worker();
  try {
    return convert_picture(*file);
  } catch (const std::bad_alloc&) {
    return crdt::Error(kPictureNeedsTooMuchMemory);
  }
}

}  // namespace

void confine_picture_worker() {
  std::ofstream("/proc/self/oom_score_adj") << 1'000;  // The kernel kills this before the peer.
  limit_resource(RLIMIT_CORE, {0, 0});
  limit_resource(RLIMIT_CPU, {kWorkerCpuSecondsMax, kWorkerCpuSecondsMax + 1});
  if (kSanitizedBuild) return;  // Sanitizers map terabytes and make their own system calls.
  limit_resource(RLIMIT_DATA, {kWorkerMemoryBytesMax, kWorkerMemoryBytesMax});
  allow_only_computation();
}

int picture_worker_main() {
  const auto picture = convert_standard_input();
  const std::string output = picture ? kWorkerPicture + picture->fingerprint + picture->bytes
                                     : kWorkerError + picture.error().message;
  ::_exit(write_to_descriptor(STDOUT_FILENO, output) ? 0 : 1);
}

}  // namespace node
